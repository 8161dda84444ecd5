import type { Line } from '../../../cli/text.ts';
import { earlyRestartNote } from '../application/drill-application.ts';
import { applicationLines } from '../application/observed.ts';
import { checkLines, timedLine } from '../summary.ts';
import { type RestoreDrillReport, serverlessCaveat } from './report.ts';

/** Formats the report for the terminal. Pure. */
export const restoreSummary = (report: RestoreDrillReport): readonly Line[] => {
  const { lost, restoreMs, ownMs, measured, checks, simulated, incident, application } = report;
  return [
    '',
    `${lost === undefined ? '' : `${lost} went down. `}${incident.verdict.headline}.`,
    timedLine(restoreMs, 'from the request to the end of the run'),
    timedLine(ownMs, 'excluding the time that ElastiCache spent creating and loading the cluster'),
    ...(measured
      ? [
          timedLine(measured.rtoSeconds * 1000, 'recovery time (RTO): until the cluster accepted a write'),
          timedLine(measured.rpoSeconds * 1000, 'recovery point (RPO): the age of the backup'),
        ]
      : []),
    ...(application ? ['', ...applicationLines(application)] : []),
    '',
    ...checks.flatMap((check) => checkLines(check.what, check)),
    '',
    'These AWS delays were simulated, not measured:',
    ...simulated.map(({ what, ms }) => timedLine(ms, what)),
    ...(application ? [earlyRestartNote] : []),
    ...(report.kind === 'serverless' ? [serverlessCaveat] : []),
    '',
    `${checks.filter(({ passed }) => passed).length} of ${checks.length} checks passed.`,
  ];
};
