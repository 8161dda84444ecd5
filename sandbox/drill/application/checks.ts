import { counted, numberOf } from '../../../report/format.ts';
import { RECENT_MS } from '../checks/clients.ts';
import type { Verdict } from '../checks.ts';
import { unless } from '../observation.ts';
import { hostChangesIn, isFollowPage, restartsIn } from './history.ts';
import type { ObservedApplication } from './observed.ts';

/** Evaluates the unmodified application. It must not lose any write that was acknowledged before `keptUntil`. Pure. */
export const judgeApplication = (observed: ObservedApplication, keptUntil: number): readonly Verdict[] => {
  const where = Object.keys(observed.services).join(' and ');
  const writes = observed.tasks.flatMap((task) => task.writes);
  const lost = writes.filter(({ isStored }) => !isStored);
  const early = lost.filter(({ at }) => at < keptUntil);
  return [
    verdict('restarted-once', `ECS was called once for each host change in ${where}`, restartedOnce(observed)),
    verdict(
      'old-tasks-stayed',
      'no application task picked up the new endpoint without a restart',
      oldTasksStayed(observed),
    ),
    verdict(
      'application-came-back',
      `the application in ${where} resumed writing after its restart`,
      cameBack(observed),
    ),
    verdict(
      'application-loss-within-bound',
      `the application lost ${numberOf(lost.length)} of ${counted(writes.length, 'acknowledged write')}, all within the allowed loss window`,
      unless(
        early.length === 0,
        `${counted(early.length, 'lost write')} fell outside the allowed loss window. The first is ${early[0]?.key}`,
      ),
    ),
    verdict(
      'rollout-was-paged',
      `a page reported the completed rollout in ${where} after the old task had stopped`,
      paged(observed),
    ),
  ];
};

const verdict = (check: string, title: string, violations: readonly string[]): Verdict => ({
  check,
  title,
  held: violations.length === 0,
  violations,
});

const restartedOnce = ({ cache, services, entries, troubles }: ObservedApplication): readonly string[] => [
  ...Object.entries(services).flatMap(([region, service]) => {
    const changes = hostChangesIn(entries, { cache, region });
    const restarts = restartsIn(entries, { region, service });
    const isEarly = restarts.some(({ at }, index) => at < (changes[index]?.at ?? 0));
    return [
      ...unless(changes.length > 0, `${region} did not publish a new host`),
      ...unless(
        restarts.length === changes.length,
        `${region} changed its host ${counted(changes.length, 'time')} but called ECS ${counted(restarts.length, 'time')}`,
      ),
      ...unless(!isEarly, `${region} called ECS before its host changed`),
    ];
  }),
  ...troubles,
];

/** If an original task could reach the new cluster, the drill would prove nothing about the restart. */
const oldTasksStayed = ({ tasks, leftAt = Number.POSITIVE_INFINITY }: ObservedApplication): readonly string[] =>
  [...Map.groupBy(tasks, ({ region }) => region)].flatMap(([region, [first]]) => {
    const writes = first?.writes ?? [];
    const arrived = writes.filter(({ sentAt, isStored }) => isStored && sentAt > leftAt);
    return [
      ...unless(writes.length > 0, `the first task in ${region} never wrote`),
      ...unless(
        arrived.length === 0,
        `${counted(arrived.length, 'write')} from the first task in ${region} reached the new cluster`,
      ),
    ];
  });

const cameBack = ({ services, tasks, host, stoppedAt }: ObservedApplication): readonly string[] =>
  Object.keys(services).flatMap((region) => {
    const newest = tasks.findLast((task) => task.region === region);
    if (!newest || newest.host !== host)
      return [`the latest task in ${region} has ${newest?.host ?? 'no host'}, not ${host}`];
    const silentMs = stoppedAt - (newest.writes.at(-1)?.at ?? 0);
    const lost = newest.writes.filter(({ isStored }) => !isStored);
    return [
      ...unless(silentMs <= RECENT_MS, `the latest task in ${region} was not writing at the end`),
      ...unless(
        lost.length === 0,
        `${host} is missing ${counted(lost.length, 'write')} from the latest task in ${region}`,
      ),
    ];
  });

const paged = ({ services, entries }: ObservedApplication): readonly string[] =>
  Object.entries(services).flatMap(([region, service]) => {
    const own = entries.filter((entry) => entry.region === region);
    const replaced = own.findLastIndex(
      ({ name, detail }) =>
        name === 'ecs:TaskStopped' &&
        detail?.reason === 'replaced' &&
        `${detail.cluster}/${detail.service}` === service,
    );
    return unless(replaced >= 0 && own.findLastIndex(isFollowPage) > replaced, `${region} did not send that page`);
  });
