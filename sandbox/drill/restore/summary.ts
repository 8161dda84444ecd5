import type { Line } from '../../../cli/output/text.ts';
import { earlyRestartNote } from '../application/drill-application.ts';
import { formatApplicationResults } from '../application/observation.ts';
import { formatCheckLines, formatTimedLine } from '../summary.ts';
import { type RestoreDrillReport, serverlessCaveat } from './report.ts';

/** Formats the report for the terminal. Pure. */
export const formatRestoreDrillSummary = (report: RestoreDrillReport): readonly Line[] => {
  const {
    lost: failedRegion,
    restoreMs,
    ownMs: overheadMs,
    measured,
    checks,
    simulated: simulatedDelays,
    incident,
    application,
  } = report;
  return [
    '',
    `${failedRegion === undefined ? '' : `${failedRegion} went down. `}${incident.verdict.headline}.`,
    formatTimedLine(restoreMs, 'from the request to the end of the run'),
    formatTimedLine(overheadMs, 'excluding the time that ElastiCache spent creating and loading the cluster'),
    ...(measured
      ? [
          formatTimedLine(measured.rtoSeconds * 1000, 'recovery time (RTO): until the cluster accepted a write'),
          formatTimedLine(measured.rpoSeconds * 1000, 'recovery point (RPO): the age of the backup'),
        ]
      : []),
    ...(application ? ['', ...formatApplicationResults(application)] : []),
    '',
    ...checks.flatMap((check) => formatCheckLines(check.what, check)),
    '',
    'These AWS delays were simulated, not measured:',
    ...simulatedDelays.map(({ what, ms }) => formatTimedLine(ms, what)),
    ...(application ? [earlyRestartNote] : []),
    ...(report.kind === 'serverless' ? [serverlessCaveat] : []),
    '',
    `${checks.filter(({ passed }) => passed).length} of ${checks.length} checks passed.`,
  ];
};
