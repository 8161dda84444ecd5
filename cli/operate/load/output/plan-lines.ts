import { withFullStop } from '../../../../functions/shared/sentence.ts';
import { formatDateTime, formatDuration } from '../../../../functions/shared/time.ts';
import { formatNumber } from '../../../../report/format.ts';
import { abbreviateNames, columns, danger, formatSize, type Line, warning } from '../../../output/text.ts';
import { countKeys } from '../key-groups.ts';
import type { Plan } from '../plan.ts';
import { chooseServerlessRate, defaultRate } from '../target/rate-limiter.ts';
import { formatPlanTable } from './group-tables.ts';
import { describeContents, formatKeys, isServerless, type PlannedLoad, sum } from './planned-load.ts';
import { listWarnings } from './warnings.ts';

export const formatPlanLines = (load: PlannedLoad, now: number): readonly Line[] => {
  const warnings = listWarnings(load);
  const rows = [['From', describeSource(load, now)], ...listTargetRows(load), ...listCountRows(load.plan)];
  return [
    ...columns(rows),
    ...formatPlanTable(load),
    ...(warnings.length > 0 ? ['', ...warnings.map(warning)] : []),
    '',
  ];
};

export const formatDryRunVerdict = ({ problem, refused }: Plan): Line => {
  if (problem) return danger(`A load would fail: ${withFullStop(problem.message)}`);
  if (refused.length === 0) return 'This was a dry run. Nothing changed.';
  return danger(`A load would be incomplete: it would add all but ${formatKeys(countKeys(refused))} above 512 MiB.`);
};

type Rows = readonly (readonly string[])[];

export const listTargetRows = (load: PlannedLoad): Rows => {
  const [contents, rate] = [describeContents(load), describeRate(load)];
  return [
    ...(load.destination ? [['Into', load.destination.description]] : []),
    ...(contents ? [['', contents]] : []),
    ...(rate ? [['Rate', rate]] : []),
  ];
};

/** When the oldest of the data was saved. Infinite if no file says so. */
export const findDataTime = ({ source: { backup }, plan: { files } }: PlannedLoad): number =>
  backup ? Date.parse(backup.dataFrom) : files.reduce((time, { savedAt = time }) => Math.min(time, savedAt), Infinity);

export const describeSource = (load: PlannedLoad, now: number): string => {
  const [{ backup }, { files }, savedAt] = [load.source, load.plan, findDataTime(load)];
  const name = backup ? `${backup.name} in ${backup.region}` : abbreviateNames(files.map((file) => file.name));
  const age = Number.isFinite(savedAt)
    ? `, from ${formatDateTime(savedAt)} (${formatDuration(now - savedAt)} ago)`
    : '';
  return `${name}, ${formatSize(sum(files.map(({ size }) => size)))}${age}`;
};

const describeRate = (load: PlannedLoad): string | undefined => {
  const { maxEcpu, isReplicatedGlobally } = load.destination?.endpoint ?? {};
  if (!isServerless(load))
    return isReplicatedGlobally
      ? `at most ${formatKeys(defaultRate)} or ${formatSize(1000 * defaultRate)} a second for each shard`
      : undefined;
  const rate = chooseServerlessRate(maxEcpu);
  const share = maxEcpu && Number.isFinite(maxEcpu) ? `, of the cache's maximum of ${formatNumber(maxEcpu)}` : '';
  const ms = (1000 * load.plan.missing) / rate;
  return `at most ${formatNumber(rate)} ECPUs a second${share}${ms >= 60_000 ? `, so adding takes at least ${formatDuration(ms)}` : ''}`;
};

const listCountRows = (plan: Plan): Rows => [
  ['Add', `${plan.problem ? 'up to ' : ''}${formatKeys(plan.missing)}`],
  ...formatSkipRows([
    [plan.existing, 'already in the cache'],
    [plan.expired, 'expired'],
    [plan.filtered, 'filtered out by --match, --exclude or --db'],
    [countKeys([...plan.queues, ...plan.refused]), 'left out, as the table shows'],
  ]),
];

export const formatSkipRows = (skipped: readonly (readonly [count: number, reason: string])[]): Rows =>
  skipped
    .filter(([count]) => count > 0)
    .map(([count, reason], index) => [index === 0 ? 'Skip' : '', `${formatKeys(count)}: ${reason}`]);
