import type { Datastore } from '../../functions/contract/config.ts';
import type { Epoch } from '../../functions/contract/epoch.ts';
import { names } from '../../functions/contract/names.ts';
import { type Copying, copiedMembers } from '../../functions/contract/plain-parameters.ts';
import type { PublishedEndpoint } from '../../functions/contract/published-endpoint.ts';
import { compareEpochs, said, sameEpoch } from './reading/journal.ts';
import { writeHost } from './reading/publications.ts';

/**
 * A point-in-time view of a datastore or cache. Optional members are not checked if absent, because the view cannot
 * observe them.
 */
export interface View {
  readonly name: string;
  /** Whether this is a cache under `backups`. */
  readonly isCache: boolean;
  readonly settings: Copying & Pick<Datastore, 'dns' | 'announcePrimary'>;
  /** The cluster that clients must use. Undefined if none accepts writes. */
  readonly primary: Primary | undefined;
  /** The Regions that are up. */
  readonly regions: readonly RegionView[];
  /** The DNS record, and the epoch in its TXT record. */
  readonly dns: { readonly target: string | undefined; readonly epoch: Epoch | undefined };
  /** The `dns.takeover` flag, and the host that DNS clients resolve to. */
  readonly takeover?: { readonly isRaised: boolean; readonly target: string | undefined };
  /** The `failover:primary` key on the primary. */
  readonly key?: { readonly value: string | undefined };
}

interface Primary {
  readonly region: string;
  readonly id: string;
  /** The host name that clients write to. */
  readonly host: string;
}

export interface RegionView {
  readonly region: string;
  readonly published: PublishedEndpoint | undefined;
  /** The value of a parameter in this Region. */
  readonly parameter: (name: string) => string | undefined;
  readonly journal: { readonly epoch: Epoch | undefined; readonly lockedBy: string | undefined };
  /** The hosts that the Region's ECS tasks were started with. */
  readonly taskHosts?: readonly string[];
}

/** The expected state: the primary and the highest published epoch. */
interface Goal extends Primary {
  readonly epoch: Epoch;
}

/**
 * Lists everything that is inconsistent with the actual primary, one sentence each. An empty list means that the
 * datastore or cache has converged.
 */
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
    return unless(agrees, `${plain} in ${region} contains ${found ?? 'nothing'}, not ${wanted}`);
  });
};

/** A secondary's journal can be ahead, because it keeps the epoch of a promotion that had no effect. */
const inJournal = ({ region, journal: { epoch, lockedBy } }: RegionView, goal: Goal): readonly string[] => [
  ...unless(lockedBy === undefined, `${lockedBy} still holds the lock in ${region}`),
  ...unless(
    region !== goal.region || !epoch || compareEpochs(epoch, goal.epoch) <= 0,
    `the journal in ${region} is at epoch ${said(epoch)}, but ${said(goal.epoch)} is published`,
  ),
];

const inTasks = ({ region, taskHosts = [] }: RegionView, goal: Goal): readonly string[] =>
  taskHosts.flatMap((host) => unless(host === goal.host, `a task in ${region} has ${host}, not ${goal.host}`));

const inDns = ({ isCache, settings, dns: { target, epoch }, takeover }: View, goal: Goal): readonly string[] => {
  if (settings.dns === 'none') return [];
  // `WatchCaches` only writes the two DNS records if the host is wrong, so the TXT record lags behind a new epoch for
  // the same host.
  const isEpochRight = isCache ? !epoch || compareEpochs(epoch, goal.epoch) <= 0 : sameEpoch(epoch, goal.epoch);
  return [
    ...unless(target === goal.host, `the DNS record points to ${target ?? 'nothing'}, not to ${goal.host}`),
    ...unless(isEpochRight, `the TXT record has epoch ${said(epoch)}, not ${said(goal.epoch)}`),
    ...unless(!takeover?.isRaised, 'the takeover flag is raised'),
    ...unless(!takeover || takeover.target === target, `DNS clients resolve to ${takeover?.target ?? 'nothing'}`),
  ];
};

/** Only the Region is compared, because the key's counter never drops below a value that someone else wrote. */
const inKey = ({ settings, key }: View, { region }: Goal): readonly string[] => {
  if (!key) return [];
  const agrees = settings.announcePrimary ? key.value?.endsWith(` ${region}`) === true : key.value === undefined;
  return unless(agrees, `the key in ${region} contains ${key.value ?? 'nothing'}`);
};
