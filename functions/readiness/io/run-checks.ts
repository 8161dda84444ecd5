import type { FailoverBlocker } from '../../contract/journal.ts';
import { listFailoverBlockers } from '../../problems/active-alerts.ts';
import type { Finding } from '../../problems/problem.ts';
import { checkTakeover } from '../../publication/io/canary.ts';
import { attemptOrUnknown, valueOrUndefined } from '../../shared/call-result.ts';
import { describeError } from '../../shared/errors.ts';
import { wasTooSlow } from '../function-memory.ts';
import { isReplicationProblem } from '../replication.ts';
import type { RecordReadiness } from './caches.ts';
import { checkAddress, checkCaches, checkChange, checkCredentials, checkDnsRecord } from './caches.ts';
import type { ReadinessCheck, ReadinessInput, ReadinessPorts } from './check.ts';
import { toFindings } from './check.ts';
import {
  checkConcurrency,
  checkDeployments,
  checkHome,
  checkPromotionTried,
  checkRehearsals,
  checkStandbys,
  checkSwitch,
} from './deployment.ts';
import { checkMembers } from './members.ts';
import { checkClientAlarms, checkPaging, checkQueue, checkReach, checkTrigger, checkWitness } from './monitoring.ts';
import { checkReplication } from './replication.ts';

/** In the order in which a page lists their findings. */
const checks: readonly ReadinessCheck[] = [
  checkPaging,
  checkClientAlarms,
  checkWitness,
  checkTrigger,
  checkQueue,
  checkReplication,
  checkCredentials,
  checkCaches,
  checkMembers,
  checkSwitch,
  checkHome,
  checkDeployments,
  checkStandbys,
  checkAddress,
  checkConcurrency,
  checkReach,
  checkTakeover,
  checkRehearsals,
  checkChange,
  checkPromotionTried,
];

/** Maps each check that can reject to its finding and to the resource that it reads. The other checks never reject. */
const fallibleChecks = new Map<unknown, readonly [Finding['reason'], reads: string]>([
  [checkDnsRecord, ['RecordConflict', 'the DNS record from Route 53']],
  [checkPaging, ['NobodyIsPaged', 'the topic subscriptions from SNS']],
  [checkMembers, ['StandbyDiffers', 'the cluster settings from ElastiCache']],
  [checkAddress, ['AddressNotStored', "the primary's address from DynamoDB"]],
  [checkPromotionTried, ['PromotionUntried', 'the last promotion from DynamoDB']],
  [checkRehearsals, ['RehearsalOverdue', 'the last game day from DynamoDB']],
]);

/**
 * Checks whether a failover would work now, covering only what a failover needs beyond normal operation. A failed check
 * becomes a finding and does not hide the others. Its previous findings are kept, because there is no evidence that
 * they are resolved.
 */
export const checkReadiness = async (
  ports: ReadinessPorts,
  { skipsDns, ...input }: ReadinessInput & { readonly skipsDns?: boolean },
): Promise<ReadinessResult> => {
  const toFailureFindings = (check: unknown, error: unknown): readonly FailoverBlocker[] => {
    const [checkReason, resource = 'what it needs'] = fallibleChecks.get(check) ?? [];
    const previousFindings = (input.state?.obstacles ?? []).filter(({ reason }) => reason === checkReason);
    return [
      ...previousFindings,
      ...toFindings('CheckFailed', `a check could not read ${resource}: ${describeError(error)}`),
    ];
  };
  const [record, ...otherFindings] = await Promise.all([
    skipsDns
      ? { isTtlTooLong: false, findings: [] }
      : checkDnsRecord(ports, input).catch((error) => ({
          isTtlTooLong: false,
          findings: toFailureFindings(checkDnsRecord, error),
        })),
    ...checks.map((check) => check(ports, input).catch((error) => toFailureFindings(check, error))),
  ]);
  return { ...record, findings: [...record.findings, ...otherFindings.flat()] };
};

type ReadinessResult = Pick<RecordReadiness, 'isTtlTooLong'> & { readonly findings: readonly FailoverBlocker[] };

/**
 * The findings that a cutover or a game day may resolve, and that can be rechecked with at most one read in this
 * Region.
 */
const cheapChecks: ReadonlyMap<string, ReadinessCheck> = new Map<Finding['reason'], ReadinessCheck>([
  ['StandbyUnfit', checkCaches],
  ['NoStandby', checkCaches],
  ['StandbyAway', checkCaches],
  ['SecondarySaysMaster', checkCaches],
  ['PrimaryOutOfReach', checkReach],
  ['AwayFromHome', checkHome],
  ['AddressNotStored', checkAddress],
  ['PromotionUntried', checkPromotionTried],
  ['RehearsalOverdue', checkRehearsals],
]);

/**
 * Runs in each pass between two full checks. It re-evaluates replication and credentials, and drops each known finding
 * that a cheap check no longer detects. If that check fails, the finding is kept, and the next full check reports the
 * failure.
 */
export const runCheapChecks = async (
  ports: ReadinessPorts,
  input: ReadinessInput,
): Promise<readonly FailoverBlocker[]> => {
  const otherFindings = (input.state?.obstacles ?? []).filter(
    (blocker) => !isReplicationProblem(blocker) && blocker.reason !== 'LoginsDiffer',
  );
  const recheckedFindings = [...Map.groupBy(otherFindings, ({ reason }) => reason)].map(
    async ([reason, previousFindings]) => {
      const currentFindings = valueOrUndefined(
        await attemptOrUnknown(async () => cheapChecks.get(reason)?.(ports, input)),
      );
      return currentFindings?.filter((blocker) => blocker.reason === reason) ?? previousFindings;
    },
  );
  return (
    await Promise.all([checkReplication(ports, input), checkCredentials(ports, input), ...recheckedFindings])
  ).flat();
};

/**
 * Used by dry runs. While clients can write, everything is rechecked, so that an operator sees immediately whether a
 * problem is resolved. There is no time for that during an outage, so it returns the last result from `Reconcile`.
 */
export const getCurrentReadiness = async (
  ports: ReadinessPorts,
  { isAvailable: isWritable, ...input }: ReadinessInput & { readonly isAvailable: boolean },
): Promise<readonly FailoverBlocker[]> => {
  const { state: reconcileState } = input.observation;
  if (!isWritable && !wasTooSlow(input.observation)) return listFailoverBlockers(reconcileState);
  return listFailoverBlockers(reconcileState, (await checkReadiness(ports, input)).findings);
};
