import type { Config } from '../contract/config.ts';
import { names } from '../contract/names.ts';
import type { Region } from '../contract/region.ts';
import type { Restoration, RestoreReport } from '../contract/restore.ts';
import type { CaughtError } from '../contract/run-state.ts';
import type { Page, PageRequest } from '../paging/pages/page.ts';
import { errorMessage, remedyOf } from '../shared/errors.ts';
import { datastoreBehind } from './catalog.ts';
import { deletionOf } from './plan-restore.ts';

const about = ['Restore a cache'] as const;

/** Sent every hour while the restored cluster is still being created. */
export const restoringPage = ({ cache, region, execution, openedAt, manifest }: Restoration, detail: string): Page => ({
  kind: 'restoring',
  datastore: cache,
  region,
  headline: 'still being made',
  about,
  execution: execution.id,
  clients: `Clients are not led to ${region} yet.`,
  todo: 'Nothing to do: the run goes on, and you hear of it every hour.',
  facts: [
    `${detail}, since ${openedAt}.`,
    ...(manifest ? [`It is made of ${manifest.backup}, with data from ${manifest.dataFrom}.`] : []),
  ],
});

/** What the page of a restore depends on, besides the report. */
export interface RestoreRun {
  readonly execution: string;
  /** The error that ended the run. */
  readonly error: CaughtError | undefined;
  readonly config: Config;
}

/** A report, with the codes for which its `reason` has only words. */
interface Result extends RestoreReport {
  readonly error: CaughtError | undefined;
  /** The run restored a copy of a datastore's cluster. Clients follow the datastore, and no request changes that. */
  readonly isCopyOfDatastore: boolean;
}

/** The result of a restore. */
export const restorePage = (report: RestoreReport, { execution, error, config }: RestoreRun): Page => {
  const configured = config.backups?.[report.cache];
  const isCopyOfDatastore = configured !== undefined && datastoreBehind(config, configured) !== undefined;
  const result = { ...report, error, isCopyOfDatastore };
  const { cache, region, outcome, obstacles, notes, degraded, replicationGroupId } = report;
  const isUnused = outcome === 'held' && obstacles.length === 0;
  return {
    kind: kinds[outcome],
    datastore: cache,
    region,
    execution,
    about,
    clients: clientsOf(result),
    todo: todoOf(result),
    facts: [
      ...obstacles.map((obstacle) => `It holds: ${ended(obstacle)}`),
      ...(outcome === 'failed' ? [] : notes),
      ...degraded.map(
        (each) =>
          `Left to do: ${each.replace(/\.+$/, '')}. It is tried again every minute, and no page says when it has worked.`,
      ),
    ],
    requests: requestsAfter(result),
    commands: isUnused
      ? [{ why: 'Once nobody needs it, delete the restored cluster', command: deletionOf(region, replicationGroupId) }]
      : [],
  };
};

/** No full stop follows a command, because people copy the command to the end of its line. */
const ended = (text: string): string => (/ aws [^.]+$/.test(text) ? text : `${text}.`);

const kinds = {
  restored: 'restored',
  published: 'ledTo',
  held: 'restoring',
  planned: 'dryRun',
  failed: 'failed',
} as const;

const clientsOf = ({ outcome, region, endpoint, servedBy, reason, obstacles, degraded, error }: Result): string => {
  if (outcome === 'restored' || outcome === 'published') {
    const isPartly = degraded.length > 0;
    const who = isPartly ? 'Clients that read the parameter' : 'Clients';
    const others = isPartly ? ' Those that use the DNS record are not led there yet.' : '';
    return `${who} are led to ${region}, and ${endpoint} takes writes.${others}`;
  }
  if (outcome === 'held' && obstacles.length === 0) return `Clients stay where they are: ${reason}.`;
  if (error?.Error === 'VerificationFailed')
    return `Clients are led to ${region}, and a write through the published endpoint failed.`;
  if (outcome === 'failed')
    return servedBy === undefined
      ? 'When the run began, clients were not served, as far as could be seen.'
      : `When the run began, clients were served by ${servedBy}.`;
  return servedBy === undefined
    ? 'Clients are not served, as far as can be seen.'
    : `Clients are served by ${servedBy}.`;
};

const todoOf = (result: Result): string => {
  const { outcome, reason, obstacles, degraded, keys, replicationGroupId: id, servedBy, region, asked } = result;
  if (obstacles.length > 0 && servedBy === region)
    return 'Nothing was changed. If clients get what they should, nothing is to be done.';
  switch (outcome) {
    case 'restored':
    case 'published':
      return [
        ...(degraded.length > 0 ? [] : ['It is over.']),
        ...(keys === undefined ? [] : [`The cluster holds ${keys} keys.`]),
        'Clients that do not follow by themselves must read the endpoint again.',
      ].join(' ');
    case 'planned':
      if (obstacles.length > 0) return 'Settle what is said below before you restore it.';
      if (asked?.existing) return `A restore would lead clients to ${id} at once.`;
      return servedBy === undefined
        ? 'To restore it, use the request below.'
        : 'A restore would make the cluster, and then leave it to you to lead clients there.';
    case 'held': {
      if (obstacles.length > 0) return 'Nothing was changed. Settle what is said below, and start it again.';
      const next = result.isCopyOfDatastore
        ? 'Copy what you need out of it.'
        : 'Decide which of the two clusters clients shall use.';
      return `${id} is made, and holds ${keys} keys. ${next}`;
    }
    case 'failed':
      return `${afterFailure(result)} It said: ${reason}`;
  }
};

/**
 * What to do after a failed restore. The error catalogue describes what a failover does after a failed publication. A
 * restore is not repeated automatically, so it needs other advice.
 */
const afterFailure = ({ error, region, replicationGroupId: id }: Result): string => {
  const name = error?.Error ?? '';
  if (name === 'VerificationFailed') return 'See whether clients can write there. You hear of it if they cannot.';
  if (name === 'PublicationFailed')
    return `${id} is there, and clients were not led to ${region}. Read why, and start it again.`;
  return remedyOf(name) ?? 'Read why it failed, and start it again.';
};

const machine = names.restore;

export const restoreRequest = (cache: string, region: Region, why: string): PageRequest => ({
  why,
  region,
  machine,
  input: { cache },
});

/** The two requests for a restore, as the pages about an outage offer them. */
export const restoreRequests = (cache: string, region: Region): readonly PageRequest[] => [
  { why: 'To see what a restore would do', region, machine, input: { cache, dryRun: true } },
  restoreRequest(cache, region, 'To restore the newest backup'),
];

/** Directs clients to a Region's existing cluster, without a restore. */
export const existingRequest = (cache: string, region: Region, why: string): PageRequest => ({
  why,
  region,
  machine,
  input: { cache, existing: true },
});

/** The requests that a person can start after a restore. They keep the options of the original request. */
const requestsAfter = (result: Result): readonly PageRequest[] => {
  const { cache, region, outcome, obstacles, asked, nodeType, error, isCopyOfDatastore } = result;
  const input = { cache, ...asked };
  if (obstacles.length > 0) return [];
  if (outcome === 'planned')
    return [{ why: asked?.existing ? 'To lead them there' : 'To restore it', region, machine, input }];
  // The restored cluster is ready, but another one serves clients. Only people know which of the two is right.
  if (outcome === 'held')
    return isCopyOfDatastore ? [] : [existingRequest(cache, region, 'To lead clients to the restored cluster')];
  // If only the test write at the end failed, clients are already directed to the new cluster.
  if (outcome !== 'failed' || error?.Error === 'VerificationFailed') return [];
  if (error?.Error === 'WarmUpFailed')
    return [existingRequest(cache, region, 'To lead clients there without the function')];
  const larger = lacksCapacity(error) ? largerThan(nodeType) : undefined;
  return larger === undefined
    ? [{ why: 'To start it again', region, machine, input }]
    : [{ why: 'To try a larger node type', region, machine, input: { ...input, nodeType: larger } }];
};

/** Step Functions passes on only a name and a message. So `ClusterRefused` has ElastiCache's code before a colon. */
const lacksCapacity = (error: CaughtError | undefined): boolean =>
  error !== undefined &&
  [error.Error, errorMessage(error).split(':', 1).join()].includes('InsufficientCacheClusterCapacityFault');

/** Node sizes that exist in every current m and r family. */
const sizes = ['large', 'xlarge', '2xlarge', '4xlarge'];

const largerThan = (nodeType = ''): string | undefined => {
  const [, family, size = ''] = /^(cache\.[mr]\w+)\.(\w+)$/.exec(nodeType) ?? [];
  const larger = sizes.includes(size) ? sizes[sizes.indexOf(size) + 1] : undefined;
  return larger && `${family}.${larger}`;
};
