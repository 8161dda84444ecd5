import type { Datastore } from '../../functions/contract/config.ts';
import type { Epoch } from '../../functions/contract/epoch.ts';
import { names } from '../../functions/contract/names.ts';
import { listPlainParameterMembers, type PlainParameterSettings } from '../../functions/contract/plain-parameters.ts';
import type { PublishedEndpoint } from '../../functions/contract/published-endpoint.ts';
import { compareEpochs, formatRecordedEpoch, sameEpoch } from './reading/journal.ts';
import { getWriteHost } from './reading/publications.ts';

/**
 * A point-in-time view of a datastore or cache. Optional members are not checked if absent, because the view cannot
 * observe them.
 */
export interface View {
  readonly name: string;
  /** Whether this is a cache under `backups`. */
  readonly isCache: boolean;
  readonly settings: PlainParameterSettings & Pick<Datastore, 'dns'> & Partial<Pick<Datastore, 'announcePrimary'>>;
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
interface ExpectedState extends Primary {
  readonly epoch: Epoch;
}

/**
 * Lists everything that is inconsistent with the actual primary, one sentence each. An empty list means that the
 * datastore or cache has converged.
 */
export const findViewDifferences = (view: View): readonly string[] => {
  const { name, primary, regions } = view;
  if (!primary) return [`no cluster of ${name} accepts writes`];
  const epochs = regions.flatMap(({ published }) => published?.epoch ?? []);
  const epoch = epochs.toSorted(compareEpochs).at(-1);
  if (!epoch) return [`nothing is published for ${name}`];
  const expected = { ...primary, epoch };
  return [
    ...regions.flatMap((regionView) => [
      ...checkEndpointParameter(regionView, expected),
      ...checkPlainParameters(view, regionView, expected),
      ...checkJournal(regionView, expected),
      ...checkTasks(regionView, expected),
    ]),
    ...checkDns(view, expected),
    ...checkKey(view, expected),
  ];
};

const reportUnless = (isConsistent: boolean, difference: string): readonly string[] =>
  isConsistent ? [] : [difference];

const checkEndpointParameter = ({ region, published }: RegionView, expected: ExpectedState): readonly string[] => {
  if (!published) return [`${region} publishes nothing`];
  const { primaryRegion, epoch } = published;
  return [
    ...reportUnless(
      getWriteHost(published) === expected.host && primaryRegion === expected.region,
      `${region} publishes ${getWriteHost(published)} in ${primaryRegion}, not ${expected.host} in ${expected.region}`,
    ),
    ...reportUnless(
      sameEpoch(epoch, expected.epoch),
      `${region} publishes epoch ${formatRecordedEpoch(epoch)}, not ${formatRecordedEpoch(expected.epoch)}`,
    ),
  ];
};

const checkPlainParameters = (
  { name, settings }: View,
  { region, published, parameter }: RegionView,
  expected: ExpectedState,
): readonly string[] => {
  if (!published) return [];
  const address = `${getWriteHost(published)}:${published.port}`;
  const url = `${published.tls ? 'rediss' : 'redis'}://${address}`;
  const values = { ...published, region: expected.region, 'cluster-id': expected.id, address, url };
  return listPlainParameterMembers(settings).flatMap((member) => {
    const parameterName = names.plainParameter(name, member);
    const [expectedValue, actualValue] = [values[member], parameter(parameterName)];
    const isConsistent = expectedValue === undefined || actualValue === String(expectedValue);
    return reportUnless(
      isConsistent,
      `${parameterName} in ${region} contains ${actualValue ?? 'nothing'}, not ${expectedValue}`,
    );
  });
};

/** A secondary's journal can be ahead, because it keeps the epoch of a promotion that had no effect. */
const checkJournal = (
  { region, journal: { epoch, lockedBy } }: RegionView,
  expected: ExpectedState,
): readonly string[] => [
  ...reportUnless(lockedBy === undefined, `${lockedBy} still holds the lock in ${region}`),
  ...reportUnless(
    region !== expected.region || !epoch || compareEpochs(epoch, expected.epoch) <= 0,
    `the journal in ${region} is at epoch ${formatRecordedEpoch(epoch)}, but ${formatRecordedEpoch(expected.epoch)} is published`,
  ),
];

const checkTasks = ({ region, taskHosts = [] }: RegionView, expected: ExpectedState): readonly string[] =>
  taskHosts.flatMap((host) =>
    reportUnless(host === expected.host, `a task in ${region} has ${host}, not ${expected.host}`),
  );

const checkDns = (
  { isCache, settings, dns: { target, epoch }, takeover }: View,
  expected: ExpectedState,
): readonly string[] => {
  if (settings.dns === 'none') return [];
  // `WatchCaches` only writes the two DNS records if the host is wrong, so the TXT record lags behind a new epoch for
  // the same host.
  const isEpochValid = isCache ? !epoch || compareEpochs(epoch, expected.epoch) <= 0 : sameEpoch(epoch, expected.epoch);
  return [
    ...reportUnless(
      target === expected.host,
      `the DNS record points to ${target ?? 'nothing'}, not to ${expected.host}`,
    ),
    ...reportUnless(
      isEpochValid,
      `the TXT record has epoch ${formatRecordedEpoch(epoch)}, not ${formatRecordedEpoch(expected.epoch)}`,
    ),
    ...reportUnless(!takeover?.isRaised, 'the takeover flag is raised'),
    ...reportUnless(!takeover || takeover.target === target, `DNS clients resolve to ${takeover?.target ?? 'nothing'}`),
  ];
};

/** Only the Region is compared, because the key's counter never drops below a value that someone else wrote. */
const checkKey = ({ settings, key }: View, { region }: ExpectedState): readonly string[] => {
  if (!key) return [];
  const isConsistent = settings.announcePrimary ? key.value?.endsWith(` ${region}`) === true : key.value === undefined;
  return reportUnless(isConsistent, `the key in ${region} contains ${key.value ?? 'nothing'}`);
};
