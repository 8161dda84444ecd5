import { advice, machineName } from '../../contract/advice.ts';
import type { BackedUpCache } from '../../contract/backups.ts';
import type { Config } from '../../contract/config.ts';
import { traitsOf } from '../../contract/kinds.ts';
import type { PageCommand, PageRequest } from '../../contract/message.ts';
import { names } from '../../contract/names.ts';
import type { RestoreReport } from '../../contract/restore.ts';
import type { CaughtError } from '../../contract/run-state.ts';
import { gdfCommand } from '../../paging/pages/gdf-command.ts';
import { isBlocking } from '../../problems/problem.ts';
import { errorMessage } from '../../shared/errors.ts';
import { isGone } from '../advice/condition.ts';
import { dryRunRequest, existingRequest, mayStop } from '../advice/requests.ts';
import { refugeOf } from '../checks/refuge.ts';
import { clusterOf, isBeside, isSame } from '../clusters.ts';
import { deletionOf } from '../deletion.ts';
import { datastoreWith } from '../subject.ts';
import { whyToStay } from './where-clients-are.ts';

/** What people can start after a restore, or after its dry run. */

/** A report, and the facts for which it has only sentences. */
export interface Result extends RestoreReport {
  readonly error: CaughtError | undefined;
  /** Set if the run restored a copy of this datastore's cluster. Clients follow it, and no request changes that. */
  readonly follows: string | undefined;
  /** Undefined if the configuration no longer has the cache. */
  readonly configured?: BackedUpCache | undefined;
  /** Clients were not known to be served when the run ended without moving them. */
  readonly isDown: boolean;
  /** What their cluster answered then, if it has its data. */
  readonly refusal: string | undefined;
}

/** Whether only findings speak against a restore. They hold no real run. */
export const wouldOnlyFail = ({ obstacles, findings = [] }: Pick<RestoreReport, 'obstacles' | 'findings'>): boolean =>
  obstacles.length > 0 && obstacles.length === findings.filter(isBlocking).length;

/** Whether a restore would take the clients, if nothing changes meanwhile. A report up to 0.3.0 has no `inUse`. */
export const wouldMove = (result: Result): boolean => {
  const { inUse, servedBy, follows, asked } = result;
  return inUse ? !whyToStay({ ...result, ...asked }, inUse) : servedBy === undefined && follows === undefined;
};

/** Whether the run works beside the cluster that clients use, in the same Region. */
export const isBesideClients = ({ region, replicationGroupId: id, inUse, asked }: RestoreReport): boolean =>
  !asked?.test && isBeside({ region, id }, inUse);

/** Whether the run has only created its cluster, as the request asked, and clients are not known to need it. */
export const isKeptReady = ({ outcome, obstacles, asked, isDown }: Result): boolean =>
  outcome === 'held' && obstacles.length === 0 && asked?.keepClients === true && !isDown;

/** Whether a dry run shows a restore that would only work beside a running one, on the same cluster. */
export const wouldJoin = ({ outcome, isBesideRun, asked }: Result): boolean =>
  outcome === 'planned' && isBesideRun === true && !asked?.existing;

/** The commands that are no run of `restore`. */
export const commandsAfter = (result: Result, config: Config): readonly PageCommand[] => {
  const { cache, region, outcome, obstacles, asked, inUse, isDown, follows, replicationGroupId: id } = result;
  if (obstacles.length > 0 || asked?.test || asked?.existing || wouldJoin(result)) return [];
  // A report does not say whether its cache is proven, and an unproven one is not moved.
  const mayMove = outcome === 'planned' && !traitsOf(result).needsProof;
  if (mayMove && asked?.backup === undefined && !asked?.empty && inUse?.condition === 'served' && !asked?.keepClients)
    return [
      {
        why: 'To move the clients with their present data instead',
        command: advice`Start an execution of "${machineName(names.backup)}" in ${inUse.region} first, and restore that backup by its name.`,
        gdf: gdfCommand('restore', cache, { region, fresh: true }),
      },
    ];
  if (
    outcome !== 'held' ||
    isDown ||
    (isKeptReady(result) && !follows) ||
    datastoreWith(config, { region, id }) !== undefined
  )
    return [];
  const why = follows
    ? 'When nobody needs the copy, delete it'
    : 'If clients stay where they are, delete the restored cluster';
  return [{ why, condition: follows ? 'once' : 'if', command: deletionOf({ region, id, kind: result.kind }) }];
};

const machine = names.restore;

/** The requests that a person can start after a restore. They keep the options of the original request. */
export const requestsAfter = (result: Result): readonly PageRequest[] => [
  ...requestsHere(result),
  ...requestsAbroad(result),
];

/** The dry run that compares the restored cluster with the one that clients have left, unless that had the same id. */
export const lookBack = ({
  cache,
  configured,
  region,
  replicationGroupId: id,
  inUse,
}: Result): readonly PageRequest[] => {
  const old = configured && inUse && clusterOf(configured, inUse);
  if (!old || isSame(old, { region, id })) return [];
  const why = `Once ${old.id} in ${old.region} answers again, to see what it holds`;
  const request = existingRequest({ name: cache, cache: configured }, old, why);
  return [{ ...request, condition: 'once', input: { ...request.input, dryRun: true } }];
};

/** A Region that answers may have no free id, or be unable to create a cluster. */
const requestsAbroad = (result: Result): readonly PageRequest[] => {
  const { cache, region, outcome, obstacles, asked, inUse, error, configured } = result;
  const isStopped = obstacles.length > 0 || (outcome === 'failed' && error?.Error !== 'VerificationFailed');
  const isNeeded = isStopped && isBesideClients(result) && inUse?.condition === 'dead' && !asked?.existing;
  if (!isNeeded || !configured || result.isBesideRun || result.isAlone) return [];
  const abroad = refugeOf(configured, region);
  const request = dryRunRequest(cache, abroad, `To see what a restore in ${abroad} would do instead`);
  const input = {
    ...request.input,
    ...(asked?.backup && { backup: asked.backup }),
    ...(asked?.empty && { empty: true }),
  };
  return configured.restore[abroad] ? [{ ...request, input }] : [];
};

const requestsHere = (result: Result): readonly PageRequest[] => {
  const { cache, region, outcome, obstacles, asked, nodeType, error, follows, configured } = result;
  const canRestore = configured?.restore[region] !== undefined;
  const moveThere = (why: string): PageRequest => {
    const request = existingRequest(
      { name: cache, cache: configured ?? { replicationGroups: {} } },
      { region, id: result.replicationGroupId },
      why,
    );
    // People have asked for a cluster without keys, and the move would stop for that.
    return asked?.empty ? { ...request, input: { ...request.input, accept: true } } : request;
  };
  // A move is offered for the cluster that the report describes.
  const input = { cache, ...asked, ...(asked?.existing && moveThere('').input) };
  if (wouldOnlyFail(result)) return [{ why: 'To try it anyway', purpose: 'TryAnyway', region, machine, input }];
  if (result.needsAccept)
    return [
      ...(result.inUse && isGone(result.inUse.condition) && canRestore
        ? [dryRunRequest(cache, region, 'To see what a restore of the newest backup needs')]
        : []),
      {
        why: `To move them all the same${result.servedBy ? ', although their cluster works' : ''}`,
        region,
        machine,
        input: { ...input, accept: true },
      },
    ];
  if (obstacles.length > 0 || wouldJoin(result)) return [];
  if (outcome === 'planned') {
    const restore = `To restore it${asked?.empty ? ' without data' : ''}${wouldMove(result) ? '' : ' beside the cache'}`;
    const why = asked?.existing ? 'To move them there' : asked?.test ? 'To test it' : restore;
    return [{ why, region, machine, input }];
  }
  // The restored cluster is ready, but another one serves clients. Only people know which of the two is right.
  if (outcome === 'held')
    return follows
      ? []
      : [
          {
            ...moveThere(
              asked?.empty
                ? 'To move clients to the empty cluster, if they can do without all their keys'
                : `To move clients to the restored cluster, if they can do without what they wrote since the backup ${mayStop}`,
            ),
            purpose: 'LeaveWrites',
            condition: 'if',
          },
        ];
  // If only the test write at the end failed, clients are already directed to the new cluster.
  if (outcome !== 'failed' || error?.Error === 'VerificationFailed') return [];
  if (error?.Error === 'WarmUpFailed' && !asked?.test && !follows)
    return [moveThere('To move clients there without the function')];
  // Another run would continue with the same empty cache.
  if (error?.Error === 'BackupNotLoaded')
    return asked?.test || result.servedBy
      ? []
      : [
          {
            ...moveThere(`If clients can start without data, to move them to the empty cache ${mayStop}`),
            condition: 'if',
          },
        ];
  const larger = lacksCapacity(error) ? largerThan(nodeType) : undefined;
  return larger === undefined
    ? [
        {
          why: 'To start it again, once the cause is removed',
          purpose: 'EndOutage',
          condition: 'once',
          region,
          machine,
          input,
        },
      ]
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
