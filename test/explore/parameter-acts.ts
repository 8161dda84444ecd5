import { hostMembers, names, type PlainMember } from '../../functions/contract/names.ts';
import { listPlainParameterMembers } from '../../functions/contract/plain-parameters.ts';
import type { PublishedEndpoint } from '../../functions/contract/published-endpoint.ts';
import type { Stage } from '../stage/stage.ts';
import { subjectIn } from '../stage/subject.ts';
import { type Act, person, tampering } from './act.ts';

/** Someone writes a foreign host to one parameter. */

export const foreign = 'cache.stranger.example';

type Edit = (real: PublishedEndpoint, region: string) => Partial<PublishedEndpoint>;

const host: Edit = ({ configuration }) => (configuration ? { configuration: foreign } : { primary: foreign });
const reader: Edit = () => ({ reader: foreign });
const separated: Edit = () => ({ separated: true });
const higher: Edit = ({ epoch }) => ({ epoch: { ...epoch, counter: epoch.counter + 1 } });
const ownRegion: Edit = ({ epoch }, region) => ({
  primaryRegion: region,
  epoch: { counter: epoch.counter + 1, region },
});

const endpointEdits: Readonly<Record<string, readonly [description: string, ...Edit[]]>> = {
  host: ["a stranger's host", host],
  'host-higher-epoch': ["a stranger's host under a higher epoch", host, higher],
  'reader-higher-epoch': ["a stranger's reader under a higher epoch", reader, higher],
  'host-separated': ["a stranger's host that is called separated", host, separated],
  'host-separated-here': ["a stranger's host as the separated cluster of that Region", host, separated, ownRegion],
};

export const endpointActs: readonly Act[] = Object.entries(endpointEdits).flatMap(([id, [what, ...edits]]) =>
  tampering(
    person(1, `endpoint-foreign-${id}`, `the parameter in @ gets ${what}`, ({ people, datastore, see }, region) => {
      const real = see.published(region);
      const value = real && Object.assign({}, real, ...edits.map((edit) => edit(real, region)));
      return value && people.putParameter(region, names.endpointParameter(datastore), JSON.stringify(value));
    }),
  ),
);

const plainEdits: Readonly<Record<PlainMember, string>> = {
  primary: foreign,
  reader: foreign,
  configuration: foreign,
  port: '6380',
  'cluster-id': 'stranger',
  region: 'ap-south-1',
  url: `redis://${foreign}:6379`,
  address: `${foreign}:6379`,
};

/** A cache has either a configuration endpoint or a primary and a reader endpoint. */
const exists = (stage: Stage, region: string, member: string): boolean => {
  const published = stage.see.published(region);
  const cache = subjectIn(stage, stage.datastore);
  if (!published || !cache || !listPlainParameterMembers(cache).some((each) => each === member)) return false;
  return member in published || !hostMembers.some((each) => each === member);
};

export const plainActs: readonly Act[] = Object.entries(plainEdits).flatMap(([member, value]) =>
  tampering(
    person(1, `plain-${member}-edited`, `the plain parameter ${member} of @ is overwritten`, (stage, region) =>
      exists(stage, region, member)
        ? stage.people.putParameter(region, names.plainParameter(stage.datastore, member as PlainMember), value)
        : undefined,
    ),
  ),
);
