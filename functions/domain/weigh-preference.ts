import type { Region } from '../contract/region.ts';
import type { GroupView } from '../ports.ts';
import { type Observation, valueIfAnswered } from './readings.ts';

const memberOf = (view: GroupView | undefined, region: Region) =>
  view?.members.find((member) => member.region === region);

/**
 * The Region that may take over automatically: the first Region of the preference that any answering Region sees as
 * SECONDARY. If views differ, several Regions may have to wait, but never is more than one entitled to act.
 */
export const preferredTarget = ({
  groups,
  datastore,
}: Pick<Observation, 'groups' | 'datastore'>): Region | undefined => {
  const views = [...groups.values()].map((look) => valueIfAnswered(look));
  return datastore.preference.find((region) => views.some((view) => memberOf(view, region)?.role === 'SECONDARY'));
};

/**
 * Why the preferred Region cannot take over: it is dark from here and from the witness, or its membership is not
 * `associated`. In any other case it first gets its time. A broken link, for example, proves nothing about the Region
 * behind it.
 */
export const whyUnable = ({ here, groups, witness }: Observation, preferred: Region): string | undefined => {
  const look = groups.get(preferred);
  const views = [valueIfAnswered(groups.get(here)), look && valueIfAnswered(look)];
  const status = views.map((view) => memberOf(view, preferred)?.status).find((word) => word && word !== 'associated');
  if (status) return `it is unfit: its membership is ${status}`;
  const isDark = look?.outcome === 'dark' && valueIfAnswered(witness.get(preferred))?.api === 'dark';
  return isDark ? 'it is dark from here and from the witness' : undefined;
};
