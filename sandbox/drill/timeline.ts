import type { Entry } from '../history.ts';
import { isFlagDetectedEntry, isFlagRaisedEntry } from './milestones.ts';
import type { DrillScenario } from './select-scenario.ts';

/**
 * Creates a function that formats each entry as it arrives. A step that a run repeats, such as `CheckPromotion`, is
 * only printed once.
 */
export const createEntryFormatter = (scenario: DrillScenario): ((entry: Entry) => string | undefined) => {
  const printedSteps = new Set<string>();
  return (entry) => {
    const line = formatDrillEntry(entry, scenario);
    if (line === undefined || entry.kind !== 'state') return line;
    const step = `${entry.detail?.execution} ${line}`;
    if (printedSteps.has(step)) return undefined;
    printedSteps.add(step);
    return line;
  };
};

/** Returns the line that a drill prints for an entry. Undefined for most entries. Pure. */
export const formatDrillEntry = (entry: Entry, scenario: DrillScenario): string | undefined => {
  const { kind, region = '', name, detail = {} } = entry;
  if (isFlagRaisedEntry(entry, scenario))
    return `${region}  the run raises the takeover flag for ${scenario.takeoverName}`;
  if (isFlagDetectedEntry(entry, scenario))
    return `Route 53 detects the takeover flag: ${scenario.takeoverName} points to ${scenario.standby}`;
  switch (kind) {
    case 'fault':
      return formatFault(entry);
    case 'alarm':
      if (detail.from === 'INSUFFICIENT_DATA' && detail.to === 'OK') return undefined;
      return `${region}  alarm ${name}: ${detail.from} → ${detail.to}`;
    case 'execution':
      return name === 'RUNNING'
        ? `${region}  a run starts: ${detail.execution}`
        : `${region}  the run ${describeOutcome(entry)}`;
    case 'state':
      return detail.at === 'entered' && detail.type === 'Task' ? `${region}    ${name}` : undefined;
    case 'page':
      return `${region}  page: ${detail.subject ?? String(detail.message).split('\n')[0]}`;
    case 'client':
      return detail.state === 'lost'
        ? `${region}  the ${name} client cannot reach ${detail.host}`
        : `${region}  the ${name} client writes to ${detail.host}`;
    case 'effect':
      return formatEffect(entry, scenario);
    default:
      return undefined;
  }
};

/** Other faults, such as a Route 53 outage, are implied by these two. */
const formatFault = ({ name, detail }: Entry): string | undefined => {
  if (name === 'blackout') return `${detail?.region}  is CUT OFF`;
  return name === 'heal' ? `${detail?.region}  is BACK` : undefined;
};

const formatEffect = ({ region, name, detail = {} }: Entry, scenario: DrillScenario): string | undefined => {
  switch (name) {
    case 'elasticache:promotion-accepted':
      return `${region}  ElastiCache accepts the promotion of ${detail.target}`;
    case 'elasticache:writable':
      return `${region}  ${detail.cluster} accepts writes`;
    case 'elasticache:promoted':
      return `${region}  ElastiCache reports ${detail.primary} as PRIMARY`;
    case 'elasticache:demoted':
      return `${region}  ${detail.cluster} replicates from ${detail.primary}`;
    case 'ssm:PutParameter':
      return detail.parameter === scenario.parameter
        ? `${region}  the parameter points to ${formatEndpointRecord(detail.value)}`
        : undefined;
    case 'route53:ChangeResourceRecordSets':
      return `Route 53 accepts the change to ${scenario.record}`;
    case 'route53:InSync':
      return `The change to ${scenario.record} has reached all DNS servers`;
    default:
      return formatEcsEntry({ region, name, detail });
  }
};

/** Returns the line for a rollout step, or undefined for any other entry. Pure. */
export const formatEcsEntry = ({
  region,
  name,
  detail = {},
}: Pick<Entry, 'name'> & { region?: string | undefined; detail?: Entry['detail'] }): string | undefined => {
  const service = `${detail.cluster}/${detail.service}`;
  const { REDIS_HOST: host } = Object(detail.environment);
  if (name === 'ecs:UpdateService') return `${region}  ECS receives a request to restart ${service}`;
  if (name === 'ecs:TaskStarted' && host) return `${region}  a ${service} task starts with ${host}`;
  return name === 'ecs:TaskStopped' && detail.reason === 'replaced'
    ? `${region}  an old ${service} task stops`
    : undefined;
};

const formatEndpointRecord = (value: unknown): string => {
  const { primaryRegion, epoch } = parseFields(value);
  return `${primaryRegion} (epoch ${epoch?.counter})`;
};

const describeOutcome = ({ name, detail }: Entry): string => {
  if (name !== 'SUCCEEDED') return `ends as ${name}`;
  const { outcome, reason } = parseFields(detail?.output);
  return outcome === undefined ? 'ends' : `ends as ${outcome}: ${reason}`;
};

interface ParsedFields {
  readonly primaryRegion?: string;
  readonly epoch?: { readonly counter: number; readonly region: string };
  readonly outcome?: string;
  readonly reason?: string;
}

const parseFields = (text: unknown): ParsedFields => {
  try {
    return JSON.parse(String(text));
  } catch {
    return {};
  }
};
