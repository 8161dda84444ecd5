import type { Datastore } from '../../functions/contract/config.ts';
import type { Epoch } from '../../functions/contract/epoch.ts';
import { names } from '../../functions/contract/names.ts';
import { type Copying, copiedMembers } from '../../functions/contract/plain-parameters.ts';
import type { PublishedEndpoint } from '../../functions/contract/published-endpoint.ts';
import { compareEpochs, said, sameEpoch } from './reading/journal.ts';
import { writeHost } from './reading/publications.ts';

/** A datastore or cache at one instant. An optional member that is absent is not judged, because that view cannot show it. */
export interface View {
  readonly name: string;
  /** It is a cache under `backups`. */
  readonly isCache: boolean;
  readonly settings: Copying & Pick<Datastore, 'dns' | 'announcePrimary'>;
  /** The cluster that clients must use. Undefined if none accepts writes. */
  readonly primary: Primary | undefined;
  /** The Regions that are up. */
  readonly regions: readonly RegionView[];
  /** The DNS record, and the epoch in its TXT record. */
  readonly dns: { readonly target: string | undefined; readonly epoch: Epoch | undefined };
  /** The flag of `dns.takeover`, and the host at which the clients of DNS arrive. */
  readonly takeover?: { readonly isRaised: boolean; readonly target: string | undefined };
  /** The key `failover:primary` on the primary. */
  readonly key?: { readonly value: string | undefined };
}

interface Primary {
  readonly region: string;
  readonly id: string;
  /** The name that clients write to. */
  readonly host: string;
}

export interface RegionView {
  readonly region: string;
  readonly published: PublishedEndpoint | undefined;
  /** The value of a parameter in this Region. */
  readonly parameter: (name: string) => string | undefined;
  readonly journal: { readonly epoch: Epoch | undefined; readonly lockedBy: string | undefined };
  /** The hosts that its ECS tasks were given. */
  readonly taskHosts?: readonly string[];
}

/** What everything must agree with: the primary, and the highest epoch that is published. */
interface Goal extends Primary {
  readonly epoch: Epoch;
}

/** What does not agree with the real primary, one sentence each. A datastore or cache has converged if this is empty. */
export const differencesIn = (view: View): readonly string[] => {
  const { name, primary, regions } = view;
  if (!primary) return [`no cluster of ${name} accepts writes`];
  const epochs = regions.flatMap(({ published }) => published?.epoch ?? []);
  const epoch = epochs.toSorted(compareEpochs).at(-1);
  if (!epoch) return [`nothing is published for ${name}`];
  const goal = { ...primary, epoch };
  return [
    ...regions.flatMap((each) => [
      ...inEndpointParameter(each, goal),
      ...inPlainParameters(view, each, goal),
      ...inJournal(each, goal),
      ...inTasks(each, goal),
    ]),
    ...inDns(view, goal),
    ...inKey(view, goal),
  ];
};

const unless = (agrees: boolean, difference: string): readonly string[] => (agrees ? [] : [difference]);

const inEndpointParameter = ({ region, published }: RegionView, goal: Goal): readonly string[] => {
  if (!published) return [`${region} publishes nothing`];
  const { primaryRegion, epoch } = published;
  return [
    ...unless(
      writeHost(published) === goal.host && primaryRegion === goal.region,
      `${region} publishes ${writeHost(published)} in ${primaryRegion}, not ${goal.host} in ${goal.region}`,
    ),
    ...unless(sameEpoch(epoch, goal.epoch), `${region} publishes epoch ${said(epoch)}, not ${said(goal.epoch)}`),
  ];
};

const inPlainParameters = (
  { name, settings }: View,
  { region, published, parameter }: RegionView,
  goal: Goal,
): readonly string[] => {
  if (!published) return [];
  const address = `${writeHost(published)}:${published.port}`;
  const url = `${published.tls ? 'rediss' : 'redis'}://${address}`;
  const values = { ...published, region: goal.region, 'cluster-id': goal.id, address, url };
  return copiedMembers(settings).flatMap((member) => {
    const plain = names.plainParameter(name, member);
    const [wanted, found] = [values[member], parameter(plain)];
    const agrees = wanted === undefined || found === String(wanted);
    return unless(agrees, `${plain} of ${region} says ${found ?? 'nothing'}, not ${wanted}`);
  });
};

/** A secondary's journal may be ahead: it keeps the epoch of a promotion that had no effect. */
const inJournal = ({ region, journal: { epoch, lockedBy } }: RegionView, goal: Goal): readonly string[] => [
  ...unless(lockedBy === undefined, `${lockedBy} still holds the lock in ${region}`),
  ...unless(
    region !== goal.region || !epoch || compareEpochs(epoch, goal.epoch) <= 0,
    `the journal of ${region} is at epoch ${said(epoch)}, and ${said(goal.epoch)} is published`,
  ),
];

const inTasks = ({ region, taskHosts = [] }: RegionView, goal: Goal): readonly string[] =>
  taskHosts.flatMap((host) => unless(host === goal.host, `a task in ${region} has ${host}, not ${goal.host}`));

const inDns = ({ isCache, settings, dns: { target, epoch }, takeover }: View, goal: Goal): readonly string[] => {
  if (settings.dns === 'none') return [];
  // `WatchCaches` writes both records only if the host is wrong, so a new epoch for the same host leaves the TXT record behind.
  const isEpochRight = isCache ? !epoch || compareEpochs(epoch, goal.epoch) <= 0 : sameEpoch(epoch, goal.epoch);
  return [
    ...unless(target === goal.host, `the DNS record leads to ${target ?? 'nothing'}, not to ${goal.host}`),
    ...unless(isEpochRight, `the TXT record has epoch ${said(epoch)}, not ${said(goal.epoch)}`),
    ...unless(!takeover?.isRaised, 'the flag is raised'),
    ...unless(!takeover || takeover.target === target, `clients of DNS go to ${takeover?.target ?? 'nothing'}`),
  ];
};

/** Only the Region counts, because the key never gets a lower counter than somebody wrote into it. */
const inKey = ({ settings, key }: View, { region }: Goal): readonly string[] => {
  if (!key) return [];
  const agrees = settings.announcePrimary ? key.value?.endsWith(` ${region}`) === true : key.value === undefined;
  return unless(agrees, `the key in ${region} holds ${key.value ?? 'nothing'}`);
};
