import type { Audience } from '../../../functions/contract/advice.ts';
import type { FailoverBlocker } from '../../../functions/contract/journal.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { getRunbookHeading } from '../../../functions/problems/problem.ts';
import { formatDenialLines } from '../../../functions/shared/denial.ts';
import { formatPasswordCopyHints } from '../../../functions/shared/password-copy.ts';
import type { Session } from '../../aws/session.ts';
import { formatForTerminal, formatRunbookReference } from '../../output/format-advice.ts';
import { formatCompactTime, type Line } from '../../output/text.ts';

/** The fields shared by every entry in `gdf ready --output json`, so that scripts can handle all kinds the same way. */
export interface LastCheck<Problem = FailoverBlocker> {
  readonly datastore: string;
  readonly region: Region;
  /** Absent if the Region has not run a check yet or its journal could not be read. */
  readonly checkedAt: string | undefined;
  readonly findings: readonly (Problem & { readonly isBlocking: boolean })[];
  readonly failure?: string;
}

const styles = { ready: 'good', unconfirmed: 'warn', unready: 'bad', seeBelow: 'dim' } as const;

/** The heading of a row, or one of the summary lines of `gdf ready`. */
export interface Conclusion {
  readonly state: keyof typeof styles;
  readonly text: string;
}

export interface Finding {
  readonly text: string;
  readonly isBlocking: boolean;
  readonly hints: readonly string[];
  /** The heading of the finding's runbook section. */
  readonly section: string;
  /** Set if the hints recommend deleting a blocking cluster, possibly after checking its contents. */
  readonly deletion?: { readonly command: string; readonly comparison: string | undefined } | undefined;
}

/** The displayed readiness of a datastore, a cache or its ECS services in one Region. */
export interface Row extends Conclusion {
  readonly where: string;
  /** The overview repeats the notes but not the facts. */
  readonly notes?: readonly string[];
  readonly facts?: readonly string[];
  readonly findings?: readonly Finding[];
}

/** Pure. */
export const formatRowLines = (
  config: Audience,
  { where: location, state, text, notes = [], facts = [], findings = [] }: Row,
): readonly Line[] => [
  formatConclusionLine({ state, text: `${location}: ${text}` }),
  ...[...notes, ...facts].map((note) => `  ${note}`),
  ...findings.flatMap((finding): readonly Line[] => [
    { text: `  ${finding.text}`, style: finding.isBlocking ? 'bad' : 'warn' },
    ...finding.hints.map((hint) => `    ${hint}`),
    { text: `    ${formatRunbookReference(config, finding.section)}`, style: 'dim' },
  ]),
];

export const formatConclusionLine = ({ state, text }: Conclusion): Line => ({ text, style: styles[state] });

/** Builds the heading of a row whose last check is recent. */
export const buildCheckedHeading = (checkedAt: string, isClean: boolean): Conclusion => ({
  state: isClean ? 'ready' : 'seeBelow',
  text: `${isClean ? 'all checks passed' : 'checked'} at ${formatCompactTime(checkedAt, Date.now())}`,
});

/** Builds a finding from a problem that `Reconcile` or `Restart` detected and its description. Pure. */
export const toDisplayedFinding = (
  { reason, detail, isBlocking }: LastCheck['findings'][number],
  text: string,
): Finding => ({
  text,
  isBlocking,
  hints: formatDenialLines([detail]),
  section: getRunbookHeading(reason),
});

/** Adds the command that refreshes a copied password to the findings about it. Pure. */
export const withPasswordCopyHints = (
  session: Pick<Session, 'config' | 'flags' | 'awsFlags'>,
  { name, findings }: { readonly name: string; readonly findings: readonly Finding[] },
): readonly Finding[] =>
  findings.map((finding) => {
    const hints = formatPasswordCopyHints(session.config, { name, facts: [finding.text] });
    return { ...finding, hints: [...finding.hints, ...hints.map((hint) => formatForTerminal(session, hint))] };
  });
