import { RestoreReport, RestoreState } from '../../functions/contract/restore.ts';
import type { Loss, Report } from '../contract.ts';
import { lengthOf, sentence } from '../format.ts';
import type { RunRecord } from '../source.ts';

/** What is known about a restore, which may not have ended. */
export const restoreOf = ({ state, output }: RunRecord) => ({
  state: RestoreState.safeParse(state).data,
  report: RestoreReport.safeParse(output).data,
});

const headlines: Readonly<Record<RestoreReport['outcome'], (report: RestoreReport) => string>> = {
  restored: ({ cache, region }) => `${cache} was restored in ${region}`,
  published: ({ cache, region }) => `Clients of ${cache} are led to ${region}`,
  held: () => 'The restore held: clients were not led to it',
  planned: () => 'A dry run of a restore: nothing was changed',
  failed: ({ reason }) => `The restore failed: ${reason}`,
};
const marks = { restored: 'mixed', published: 'good', held: 'quiet', planned: 'quiet', failed: 'bad' } as const;

type Parts = Pick<Report, 'verdict' | 'figures' | 'loss' | 'people'>;

/** The parts of a report that are different for a restore. */
export const restoreParts = (record: RunRecord): Parts => {
  const { state, report } = restoreOf(record);
  const { requestedBy, reason } = state?.restore ?? {};
  const why = reason === undefined ? '' : `: ${reason}`;
  const people = [{ who: requestedBy ?? 'Somebody who gave no name', did: `started the restore${why}` }];
  if (!report) return { verdict: unended(record), figures: [], loss: { verdict: 'nothing-moved' }, people };
  const isDone = report.outcome === 'restored';
  return {
    verdict: {
      mark: marks[report.outcome],
      headline: headlines[report.outcome](report),
      sentences: [
        ...(report.outcome === 'held' || report.outcome === 'planned' ? [sentence(report.reason)] : []),
        // The first notes say how old the data is, and what that means.
        ...report.notes.map(sentence),
        ...report.degraded.map((text) => sentence(`Left to do when it ended: ${text}`)),
      ],
    },
    figures: isDone ? figuresOf(report) : [],
    loss: isDone
      ? { verdict: 'since-backup', ...(report.dataFrom && { recoveryPoint: report.dataFrom }) }
      : { verdict: 'nothing-moved' },
    people,
  };
};

const unended = ({ status, failure }: RunRecord): Report['verdict'] =>
  status === 'RUNNING'
    ? { mark: 'quiet', headline: 'The restore is under way', sentences: ['This report ends where it was read.'] }
    : { mark: 'bad', headline: `The restore failed: ${failure?.error ?? status}`, sentences: [] };

const figuresOf = ({ dataFrom, openedAt, closedAt, keys }: RestoreReport): Report['figures'] => {
  const ageMs = dataFrom === undefined ? undefined : Date.parse(openedAt) - Date.parse(dataFrom);
  return [
    ...(ageMs === undefined
      ? []
      : [{ name: 'Age of the data', value: lengthOf(ageMs), note: 'when the restore began' }]),
    {
      name: 'It took',
      value: lengthOf(Date.parse(closedAt) - Date.parse(openedAt)),
      note: 'until clients were led to it',
    },
    ...(keys === undefined
      ? []
      : [{ name: 'Keys', value: keys.toLocaleString('en-US'), note: 'in the restored cluster' }]),
  ];
};

/** The consequence of restoring a backup, in one sentence. */
export const backupLine = (dataFrom: Loss['recoveryPoint']): string => {
  const instant = dataFrom === undefined ? 'an unknown time' : `${dataFrom.slice(0, 19).replace('T', ' ')} UTC`;
  return `The cache holds what it held at ${instant}: later writes are lost, and what was deleted later is back.`;
};
