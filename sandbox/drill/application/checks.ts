import { counted, formatNumber } from '../../../report/format.ts';
import { RECENT_MS } from '../checks/clients.ts';
import type { DrillCheckResult } from '../checks.ts';
import { violationUnless } from '../observation.ts';
import { findHostChanges, findRestarts, isRolloutCompletePage } from './history.ts';
import type { ObservedApplication } from './observed.ts';

/**
 * Evaluates the unmodified application. It must not lose any write that was acknowledged before `durableUntil`. Pure.
 */
export const evaluateApplication = (observed: ObservedApplication, keptUntil: number): readonly DrillCheckResult[] => {
  const regionList = Object.keys(observed.services).join(' and ');
  const writes = observed.tasks.flatMap((task) => task.writes);
  const lost = writes.filter(({ isStored }) => !isStored);
  const early = lost.filter(({ at }) => at < keptUntil);
  return [
    toCheckResult(
      'restarted-once',
      `ECS was called once for each host change in ${regionList}`,
      checkRestartCount(observed),
    ),
    toCheckResult(
      'old-tasks-stayed',
      'no application task picked up the new endpoint without a restart',
      checkOldTasks(observed),
    ),
    toCheckResult(
      'application-came-back',
      `the application in ${regionList} resumed writing after its restart`,
      checkRecovery(observed),
    ),
    toCheckResult(
      'application-loss-within-bound',
      `the application lost ${formatNumber(lost.length)} of ${counted(writes.length, 'acknowledged write')}, all within the allowed loss window`,
      violationUnless(
        early.length === 0,
        `${counted(early.length, 'lost write')} fell outside the allowed loss window. The first is ${early[0]?.key}`,
      ),
    ),
    toCheckResult(
      'rollout-was-paged',
      `a page reported the completed rollout in ${regionList} after the old task had stopped`,
      checkRolloutPage(observed),
    ),
  ];
};

const toCheckResult = (check: string, title: string, violations: readonly string[]): DrillCheckResult => ({
  check,
  title,
  held: violations.length === 0,
  violations,
});

const checkRestartCount = ({ cache, services, entries, troubles }: ObservedApplication): readonly string[] => [
  ...Object.entries(services).flatMap(([region, service]) => {
    const changes = findHostChanges(entries, { cache, region });
    const restarts = findRestarts(entries, { region, service });
    const isEarly = restarts.some(({ at }, index) => at < (changes[index]?.at ?? 0));
    return [
      ...violationUnless(changes.length > 0, `${region} did not publish a new host`),
      ...violationUnless(
        restarts.length === changes.length,
        `${region} changed its host ${counted(changes.length, 'time')} but called ECS ${counted(restarts.length, 'time')}`,
      ),
      ...violationUnless(!isEarly, `${region} called ECS before its host changed`),
    ];
  }),
  ...troubles,
];

/** If an original task could reach the new cluster, the drill would prove nothing about the restart. */
const checkOldTasks = ({ tasks, leftAt = Number.POSITIVE_INFINITY }: ObservedApplication): readonly string[] =>
  [...Map.groupBy(tasks, ({ region }) => region)].flatMap(([region, [first]]) => {
    const writes = first?.writes ?? [];
    const arrived = writes.filter(({ sentAt, isStored }) => isStored && sentAt > leftAt);
    return [
      ...violationUnless(writes.length > 0, `the first task in ${region} never wrote`),
      ...violationUnless(
        arrived.length === 0,
        `${counted(arrived.length, 'write')} from the first task in ${region} reached the new cluster`,
      ),
    ];
  });

const checkRecovery = ({ services, tasks, host, stoppedAt }: ObservedApplication): readonly string[] =>
  Object.keys(services).flatMap((region) => {
    const latest = tasks.findLast((task) => task.region === region);
    if (!latest || latest.host !== host)
      return [`the latest task in ${region} has ${latest?.host ?? 'no host'}, not ${host}`];
    const idleMs = stoppedAt - (latest.writes.at(-1)?.at ?? 0);
    const lost = latest.writes.filter(({ isStored }) => !isStored);
    return [
      ...violationUnless(idleMs <= RECENT_MS, `the latest task in ${region} was not writing at the end`),
      ...violationUnless(
        lost.length === 0,
        `${host} is missing ${counted(lost.length, 'write')} from the latest task in ${region}`,
      ),
    ];
  });

const checkRolloutPage = ({ services, entries }: ObservedApplication): readonly string[] =>
  Object.entries(services).flatMap(([region, service]) => {
    const regionEntries = entries.filter((entry) => entry.region === region);
    const replaced = regionEntries.findLastIndex(
      ({ name, detail }) =>
        name === 'ecs:TaskStopped' &&
        detail?.reason === 'replaced' &&
        `${detail.cluster}/${detail.service}` === service,
    );
    return violationUnless(
      replaced >= 0 && regionEntries.findLastIndex(isRolloutCompletePage) > replaced,
      `${region} did not send that page`,
    );
  });
