import { hang, type Line } from '../../cli/output/text.ts';
import { formatElapsed, formatNumber, pluralise } from '../../report/format.ts';
import { formatApplicationResults } from './application/observation.ts';
import type { DrillReport } from './report.ts';

/** Formats a line that starts with a time in seconds. */
export const formatTimedLine = (ms: number, text: string): Line => [
  `  ${(ms / 1000).toFixed(1).padStart(7)} s  `,
  hang,
  text,
];

/** Formats a check's result, with details if it failed. */
export const formatCheckLines = (
  what: string,
  { passed, details }: { passed: boolean; details: readonly string[] },
): readonly Line[] =>
  passed
    ? [['  passed  ', hang, what]]
    : [['  FAILED  ', hang, what], ...details.map((detail) => `            ${detail}`)];

/** Formats the report for the terminal. Pure. */
export const formatDrillSummary = (report: DrillReport): readonly Line[] => {
  const {
    timeline,
    checks,
    simulated: simulatedDelays,
    arranged: deviations,
    durationMs,
    setUpMs,
    peakMemoryMb,
    command,
  } = report;
  const labels = getMilestoneLabels(report);
  return [
    '',
    formatHeadline(report),
    ...timeline.map(({ milestone, afterBlackoutMs }) =>
      formatTimedLine(afterBlackoutMs, labels[milestone] ?? milestone),
    ),
    '',
    ...formatClientResults(report),
    '',
    ...checks.flatMap(({ held: passed, title, violations }) =>
      formatCheckLines(title, { passed, details: violations }),
    ),
    '',
    'These AWS delays were simulated, not measured:',
    ...simulatedDelays.map(({ what, ms, usualMs }) =>
      formatTimedLine(ms, `${what} (sandbox default: ${usualMs / 1000} s)`),
    ),
    ...deviations,
    '',
    `${checks.filter(({ held: passed }) => passed).length} of ${checks.length} checks passed.`,
    `The drill took ${formatElapsed(durationMs)}, including ${formatElapsed(setUpMs)} of setup. Peak memory usage was ${peakMemoryMb} MB.`,
    `To repeat it: ${command}`,
  ];
};

const isPlanned = ({ command }: DrillReport): boolean => /--(game-day|switchover)\b/.test(command);

const formatHeadline = (report: DrillReport): string => {
  const { lost, tookOver: promotedRegion, route53Lost } = report.scene;
  const wasPromoted = report.timeline.some(({ milestone }) => milestone === 'promotion visible');
  if (!isPlanned(report))
    return `${lost} ${route53Lost ? 'and the Route 53 control plane ' : ''}went down. ${wasPromoted ? promotedRegion : 'No Region'} took over.`;
  if (!wasPromoted) return `The primary did not move from ${lost}.`;
  const hasFailedBack = report.checks.some(({ check, held: passed }) => check === 'game-day-passed' && passed);
  return `The primary moved from ${lost} to ${promotedRegion}${hasFailedBack ? ' and back again' : ''}.`;
};

/** Maps the machine-readable milestone names in drill-report.json to display text. */
const getMilestoneLabels = ({
  scene: { lost, tookOver: promotedRegion, dnsName },
  clients,
}: DrillReport): Readonly<Record<string, string>> => ({
  blackout: `${lost} is cut off`,
  'switchover requested': 'the switchover is requested',
  'writes paused': 'the game day pauses writes',
  'alarm fires': 'the primary-down alarm fires',
  'workflow starts': 'the run starts',
  'promotion called': `the run calls ElastiCache to promote ${promotedRegion}`,
  'new primary takes writes': `${promotedRegion} accepts writes`,
  'promotion visible': `ElastiCache reports ${promotedRegion} as the primary`,
  'parameter published': `the parameter in ${promotedRegion} points to the new primary`,
  'flag raised': 'the run raises the takeover flag',
  'health check sees the flag': `Route 53 detects the takeover flag: ${dnsName} points to the new primary`,
  'record change accepted': 'Route 53 accepts the DNS record change',
  'record in sync': 'the DNS record points to the new primary',
  'writes verified': 'the run has verified the endpoint with test writes',
  'incident closed': 'the run ends',
  'old primary healed': `${lost} recovers`,
  'old primary copies the new one': `${lost} replicates from the new primary`,
  "old primary's parameter follows": `the parameter in ${lost} points to the new primary`,
  'people read that it follows': `a page reports that ${lost} has rejoined`,
  'people read that it moved': 'a page reports that the primary has moved',
  'proxy client back': 'the client behind the proxy resumes writing',
  ...Object.fromEntries(clients.map(({ client }) => [`${client} client back`, `the ${client} client resumes writing`])),
});

const formatClientResults = (report: DrillReport): readonly string[] => {
  const { clients, writes } = report;
  const estimate =
    writes.lossBoundMs === null
      ? 'could not estimate the loss'
      : `estimated that about ${formatElapsed(writes.lossBoundMs)} of writes were lost`;
  return [
    ...clients.map(({ client, outageMs, errors }) =>
      outageMs === null
        ? `The ${client} client never wrote to the new primary.`
        : `The ${client} client could not write for ${formatElapsed(outageMs)} and got ${pluralise(errors, 'error')}.`,
    ),
    `These clients lost ${formatNumber(writes.lost)} of ${pluralise(writes.acknowledged, 'acknowledged write')}.${isPlanned(report) ? '' : ` The run ${estimate}.`}`,
    formatDefaultClientResult(report),
    ...formatProxyReadResults(report),
    ...formatApplicationResults(report.application),
  ];
};

const formatProxyReadResults = (report: DrillReport): readonly string[] => {
  if (!report.proxy) return [];
  const { staleReads, readOutageMs } = report.proxy;
  if (readOutageMs === null) return ['The client behind the proxy could never read.'];
  const result = `The client behind the proxy could not read for ${formatElapsed(readOutageMs)}`;
  if (staleReads) return [`${result}, with PROXY_STALE_READS.`];
  return [
    isPlanned(report) ? `${result}.` : `${result}. To serve reads from a replica during an outage, add --stale-reads.`,
  ];
};

const formatDefaultClientResult = ({ defaultClient: { lost, acknowledged }, checks, scene }: DrillReport): string => {
  const result = `A client with default settings lost ${formatNumber(lost)} of ${formatNumber(acknowledged)} acknowledged writes`;
  if (checks.some(({ check }) => check === 'proxy-followed')) return `${result} while connected through the proxy.`;
  const advice = scene.clusterMode ? 'A wrapper prevents this: see' : 'The proxy prevents this: add --proxy, or see';
  return lost === 0 ? `${result}.` : `${result}. ${advice} docs/clients.md.`;
};
