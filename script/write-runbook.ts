import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { parseManualSections } from '../cli/explain/manual.ts';
import { type Advice, print, toAnchor } from '../functions/contract/advice.ts';
import { unnamedDeployment } from '../functions/contract/deployment.ts';
import * as errors from '../functions/contract/errors.ts';
import { guards } from '../functions/contract/request.ts';
import { appliesTo, guardTable } from '../functions/decision/guards.ts';
import { differences, findings, restoreFindings } from '../functions/problems/catalogue.ts';
import {
  getPagingDelay,
  getProblemDefinition,
  getRunbookHeading,
  isProblemName,
  opensIncident,
  type Problem,
} from '../functions/problems/problem.ts';
import { minuteMs } from '../functions/shared/time.ts';
import {
  getBackupAgeAlarmAdvice,
  getDatastoreAlarmAdvice,
  operationalAlarmAdvice,
} from '../infra/constructs/alarms/descriptions.ts';

/*
 * `node script/write-runbook.ts` writes the generated parts of docs/runbook.md: the paragraphs after `<!--index-->` and
 * `<!--wakes-->`, and each line that ends with one of these markers. The heading above the line is its subject.
 *
 * | marker         | the line                                                             |
 * |----------------|----------------------------------------------------------------------|
 * | `<!--what-->`  | a problem's summary, an error's comment, or an alarm's description   |
 * | `<!--do-->`    | the advice for a problem or an error, as it appears in the page      |
 * | `<!--guard-->` | which runs a guard stops, and whether its override needs an approval |
 *
 * A section can omit the first two if it needs to say more than the code does. The third is required.
 */

export const pageFile = path.join(import.meta.dirname, '../docs/runbook.md');

/** Returns the page with its generated parts updated from the code. Throws if a marker is missing or misplaced. */
export const rewritten = (page: string): string =>
  page
    .split(/^(?=##+ )/m)
    .map(rewriteSection)
    .join('')
    .replace(/(?<=<!--index-->\n\n).*?(?=\n\n)/s, () => buildIndex(page))
    .replace(/(?<=<!--wakes-->\n\n).*?(?=\n\n)/s, buildIncidentTable);

const rewriteSection = (section: string): string => {
  const [, name] = /^### (.+)/.exec(section) ?? [];
  if (name === undefined) return section;
  if (writers.guard(name) !== undefined && !section.includes('<!--guard-->'))
    throw new Error(`docs/runbook.md: the section ${name} needs a line <!--guard-->`);
  return section.replace(/^.*<!--(what|do|guard)-->$/gm, (_, mark: keyof typeof writers) => {
    const text = writers[mark](name);
    if (text === undefined) throw new Error(`docs/runbook.md: the code has no <!--${mark}--> for ${name}: delete it`);
    return `${text}<!--${mark}-->`;
  });
};

/** Each alarm's description, using the names from the runbook's examples. */
export const alarms: Readonly<Record<string, Advice>> = {
  ...getDatastoreAlarmAdvice('`sessions`'),
  'backup-age': getBackupAgeAlarmAdvice('`catalog`', '`every`'),
  ...operationalAlarmAdvice,
};

/** The chapter on alarms explains once that they cannot tell who can write, and which command can. */
const sameForAllAlarms = /Cannot confirm that clients (of \S+ )?can write\.| (?:To see [^.]*, run|Run): gdf [^.]*\./g;

const errorSource = readFileSync(path.join(import.meta.dirname, '../functions/contract/errors.ts'), 'utf8');

const describeSubject = (name: string): string | undefined => {
  if (isProblemName(name))
    return toMarkdown(`${getProblemDefinition({ reason: name }).summary}.`).replace(/^[a-z]/, (first) =>
      first.toUpperCase(),
    );
  const alarm = alarms[name];
  if (alarm) return toMarkdown(print(unnamedDeployment, alarm).replace(sameForAllAlarms, '').trim());
  const [, comment] = new RegExp(`/\\*\\*((?:(?!\\*/).)*)\\*/\\nexport class ${name} `, 's').exec(errorSource) ?? [];
  return comment && toMarkdown(comment.replace(/\s*\n \*/g, '').trim());
};

const describeAction = (name: string): string | undefined => {
  const error = Object.values(errors)
    .map((Failure) => new Failure(''))
    .find((each) => each.name === name);
  const action = isProblemName(name) ? getProblemDefinition({ reason: name }).action : error?.remedy;
  return action && `**Do:** ${toMarkdown(action)}`;
};

/** The switchover guards all behave the same way, so the chapter on holds covers them. */
const describeGuard = (name: string): string | undefined => {
  const guard = guards.find((each) => each === name);
  if (guard === undefined) return undefined;
  const { otherwise, losesData } = guardTable[guard];
  const sentences = [
    ...(appliesTo(guard, 'manual') ? [] : ['Manual failovers ignore this guard.']),
    ...consequences[otherwise],
    ...(losesData ? ['A second person must approve an override.'] : []),
  ];
  return sentences.join(' ') || undefined;
};

const consequences = {
  hold: [],
  ask: ['An automatic run requests approval.'],
  'ask where the policy asks people': ['Under `approve`, an automatic run requests approval.'],
} as const;

const writers = { what: describeSubject, do: describeAction, guard: describeGuard };

/** Names of functions, states, settings and files. Pages are plain text, so they have no backticks around these. */
const code =
  /\b(?:Reconcile|Probe|Witness|TouchCache|WatchCaches|Restart(?= failed)|INSUFFICIENT_DATA|ALARM|[a-z]+[A-Z]\w+|failover\.config\.ts|dns\.takeover(?:\.endpoint)?)\b/g;
const alarmName = new RegExp(`\\b(?:${Object.keys(alarms).join('|')})\\b`, 'g');

/** Adapts a page's text for the runbook. Details that are "below" in a page are not below in the runbook. */
const toMarkdown = (text: Advice): string =>
  print(unnamedDeployment, text)
    .replace(/\b(named|cause) below/g, '$1 in the page')
    .split('`')
    .map((piece, at) => (at % 2 === 0 ? piece.replace(code, '`$&`').replace(alarmName, linkTo) : piece))
    .join('`');

const linkTo = (name: string): string => `[${name}](#${toAnchor(name)})`;

/** Readers do not know which chapter a name from a page belongs to, so these chapters share one index. */
const chapters = ['Holds', 'Differences', 'Findings', 'Restore findings', 'Failures'];
const letters = ['A-C', 'D-M', 'N-O', 'P-Q', 'R', 'S', 'T-Z'];

const buildIndex = (page: string): string => {
  const namesUnder = (wanted: readonly string[]): readonly string[] =>
    parseManualSections(page)
      .flatMap(({ heading, under = '' }) => (wanted.includes(under) && !heading.includes(' ') ? heading : []))
      .toSorted((a, b) => a.localeCompare(b, 'en'));
  const names = namesUnder(chapters);
  const groups = letters.map((range) => [range, names.filter((name) => new RegExp(`^[${range}]`).test(name))] as const);
  return [...groups, ['Alarms', namesUnder(['Alarms'])] as const]
    .map(([label, members]) => `- **${label.replace('-', '–')}:** ${members.map(linkTo).join(', ')}`)
    .join('\n');
};

/** Tabulates every problem by how long it must last before it is paged, and by whether the page opens an incident. */
const buildIncidentTable = (): string => {
  const problems = Object.keys({ ...differences, ...findings, ...restoreFindings })
    .filter(isProblemName)
    .filter((reason) => getRunbookHeading(reason) === reason)
    .toSorted()
    .map((reason) => ({ reason, detail: '' }));
  const cell = (members: readonly Problem[]): string => members.map(({ reason }) => linkTo(reason)).join(', ');
  const rows = [...Map.groupBy(problems, (problem) => getPagingDelay(problem))]
    .toSorted(([a], [b]) => a - b)
    .map(([ms, members]) => {
      const urgent = members.filter((problem) => Number.isFinite(ms) && opensIncident(problem));
      return `| ${delayText(ms)} | ${cell(urgent)} | ${cell(members.filter((each) => !urgent.includes(each)))} |`;
    });
  return ['| paged | opens an incident | does not open an incident |', '|---|---|---|', ...rows].join('\n');
};

const delayText = (ms: number): string => {
  if (ms === 0) return 'when found';
  if (!Number.isFinite(ms)) return 'never';
  return ms % minuteMs === 0 ? `after ${ms / minuteMs} min` : `after ${ms / 1000} s`;
};

if (import.meta.main) writeFileSync(pageFile, rewritten(readFileSync(pageFile, 'utf8')));
