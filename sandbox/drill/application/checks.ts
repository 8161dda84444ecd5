import { formatNumber, pluralise } from '../../../report/format.ts';
import { RECENT_MS } from '../checks/clients.ts';
import type { DrillCheckResult } from '../checks.ts';
import { violationUnless } from '../observation.ts';
import { findHostChanges, findRestarts, isRolloutCompletePage } from './history.ts';
import type { ObservedApplication } from './observation.ts';

/**
 * Evaluates the unmodified application. It must not lose any write that was acknowledged before `durableUntil`. Pure.
 */
export const evaluateApplication = (
  observation: ObservedApplication,
  durableUntil: number,
): readonly DrillCheckResult[] => {
  const regionList = Object.keys(observation.services).join(' and ');
  const writes = observation.tasks.flatMap((task) => task.writes);
  const lostWrites = writes.filter(({ isStored }) => !isStored);
  const unexpectedLosses = lostWrites.filter(({ at }) => at < durableUntil);
  return [
    toCheckResult(
      'restarted-once',
      `ECS was called once for each host change in ${regionList}`,
      checkRestartCount(observation),
    ),
    toCheckResult(
      'old-tasks-stayed',
      'no application task picked up the new endpoint without a restart',
      checkOldTasks(observation),
    ),
    toCheckResult(
      'application-came-back',
      `the application in ${regionList} resumed writing after its restart`,
      checkRecovery(observation),
    ),
    toCheckResult(
      'application-loss-within-bound',
      `the application lost ${formatNumber(lostWrites.length)} of ${pluralise(writes.length, 'acknowledged write')}, all within the allowed loss window`,
      violationUnless(
        unexpectedLosses.length === 0,
        `${pluralise(unexpectedLosses.length, 'lost write')} fell outside the allowed loss window. The first is ${unexpectedLosses[0]?.key}`,
      ),
    ),
    toCheckResult(
      'rollout-was-paged',
      `a page reported the completed rollout in ${regionList} after the old task had stopped`,
      checkRolloutPage(observation),
    ),
  ];
};

const toCheckResult = (check: string, title: string, violations: readonly string[]): DrillCheckResult => ({
  check,
  title,
  held: violations.length === 0,
  violations,
});

const checkRestartCount = ({ cache, services, entries, problems }: ObservedApplication): readonly string[] => [
  ...Object.entries(services).flatMap(([region, service]) => {
    const changes = findHostChanges(entries, { cache, region });
    const restarts = findRestarts(entries, { region, service });
    const isEarly = restarts.some(({ at }, index) => at < (changes[index]?.at ?? 0));
    return [
      ...violationUnless(changes.length > 0, `${region} did not publish a new host`),
      ...violationUnless(
        restarts.length === changes.length,
        `${region} changed its host ${pluralise(changes.length, 'time')} but called ECS ${pluralise(restarts.length, 'time')}`,
      ),
      ...violationUnless(!isEarly, `${region} called ECS before its host changed`),
    ];
  }),
  ...problems,
];

/** If an original task could reach the new cluster, the drill would prove nothing about the restart. */
const checkOldTasks = ({ tasks, leftAt = Number.POSITIVE_INFINITY }: ObservedApplication): readonly string[] =>
  [...Map.groupBy(tasks, ({ region }) => region)].flatMap(([region, [first]]) => {
    const writes = first?.writes ?? [];
    const misdirectedWrites = writes.filter(({ sentAt, isStored }) => isStored && sentAt > leftAt);
    return [
      ...violationUnless(writes.length > 0, `the first task in ${region} never wrote`),
      ...violationUnless(
        misdirectedWrites.length === 0,
        `${pluralise(misdirectedWrites.length, 'write')} from the first task in ${region} reached the new cluster`,
      ),
    ];
  });

const checkRecovery = ({ services, tasks, host, stoppedAt }: ObservedApplication): readonly string[] =>
  Object.keys(services).flatMap((region) => {
    const latestTask = tasks.findLast((task) => task.region === region);
    if (!latestTask || latestTask.host !== host)
      return [`the latest task in ${region} has ${latestTask?.host ?? 'no host'}, not ${host}`];
    const idleMs = stoppedAt - (latestTask.writes.at(-1)?.at ?? 0);
    const lostWrites = latestTask.writes.filter(({ isStored }) => !isStored);
    return [
      ...violationUnless(idleMs <= RECENT_MS, `the latest task in ${region} was not writing at the end`),
      ...violationUnless(
        lostWrites.length === 0,
        `${host} is missing ${pluralise(lostWrites.length, 'write')} from the latest task in ${region}`,
      ),
    ];
  });

const checkRolloutPage = ({ services, entries }: ObservedApplication): readonly string[] =>
  Object.entries(services).flatMap(([region, service]) => {
    const regionEntries = entries.filter((entry) => entry.region === region);
    const replacementIndex = regionEntries.findLastIndex(
      ({ name, detail }) =>
        name === 'ecs:TaskStopped' &&
        detail?.reason === 'replaced' &&
        `${detail.cluster}/${detail.service}` === service,
    );
    return violationUnless(
      replacementIndex >= 0 && regionEntries.findLastIndex(isRolloutCompletePage) > replacementIndex,
      `${region} did not send that page`,
    );
  });
