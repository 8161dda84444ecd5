import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { parseManualSections } from '../cli/inspect/explain/manual.ts';
import { type Advice, print, toAnchor } from '../functions/contract/advice.ts';
import { unnamedDeployment } from '../functions/contract/deployment.ts';
import * as errors from '../functions/contract/errors.ts';
import { guards } from '../functions/contract/request.ts';
import { appliesTo, guardTable } from '../functions/decision/guards.ts';
import { getPagingDelay, getProblemDefinition, isProblemName, opensIncident } from '../functions/problems/problem.ts';
import { minuteMs } from '../functions/shared/time.ts';
import {
  getBackupAgeAlarmAdvice,
  getDatastoreAlarmAdvice,
  operationalAlarmAdvice,
} from '../infra/constructs/alarms/descriptions.ts';

/*
 * `node script/write-runbook.ts` writes the generated parts of docs/runbook.md: the paragraph after `<!--index-->`, and
 * each line that ends with one of these markers. The heading above the line is its subject.
 *
 * | marker         | the line                                                             |
 * |----------------|----------------------------------------------------------------------|
 * | `<!--what-->`  | a problem's summary, an error's comment, or an alarm's description   |
 * | `<!--do-->`    | the advice for a problem or an error, as it appears in the page      |
 * | `<!--guard-->` | which runs a guard stops, and whether its override needs an approval |
 * | `<!--wakes-->` | when a problem is paged, and whether its page opens an incident      |
 *
 * A section can omit the first two if it needs to say more than the code does. The others are required.
 */

export const pageFile = path.join(import.meta.dirname, '../docs/runbook.md');

/** Returns the page with its generated parts updated from the code. Throws if a marker is missing or misplaced. */
export const rewritten = (page: string): string =>
  page
    .split(/^(?=##+ )/m)
    .map(rewriteSection)
    .join('')
    .replace(/(?<=<!--index-->\n\n).*?(?=\n\n)/s, () => buildIndex(page));

const rewriteSection = (section: string): string => {
  const [, name] = /^### (.+)/.exec(section) ?? [];
  if (name === undefined) return section;
  for (const mark of ['guard', 'wakes'] as const)
    if (writers[mark](name) !== undefined && !section.includes(`<!--${mark}-->`))
      throw new Error(`docs/runbook.md: the section ${name} needs a line <!--${mark}-->`);
  return section.replace(/^.*<!--(what|do|guard|wakes)-->$/gm, (_, mark: keyof typeof writers) => {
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

const describePaging = (name: string): string | undefined => {
  if (!isProblemName(name)) return undefined;
  const problem = { reason: name, detail: '' };
  const delayMs = getPagingDelay(problem);
  if (!Number.isFinite(delayMs)) return 'It has no `DIFFERENCE` page.';
  const effect = opensIncident(problem) ? 'opens an incident' : 'is a warning';
  const delay = delayMs % minuteMs === 0 ? `${delayMs / minuteMs} min` : `${delayMs / 1000} s`;
  return `Its \`DIFFERENCE\` page ${effect}${delayMs > 0 ? `, usually after ${delay}` : ''}.`;
};

const writers = { what: describeSubject, do: describeAction, guard: describeGuard, wakes: describePaging };

/** Names of functions, states, settings and files. Pages are plain text, so they have no backticks around these. */
const code =
  /\b(?:Reconcile|Probe|Witness|TouchCache|WatchCaches|Restart(?= failed)|INSUFFICIENT_DATA|ALARM|[a-z]+[A-Z]\w+|failover\.config\.ts|dns\.takeover(?:\.endpoint)?)\b/g;
const alarmName = new RegExp(`\\b(?:${Object.keys(alarms).join('|')})\\b`, 'g');

/** Adapts a page's text for the runbook. Details that are "below" in a page are not below in the runbook. */
const toMarkdown = (text: Advice): string =>
  print(unnamedDeployment, text)
    .replace(/\bnamed below/g, 'named in the page')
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

if (import.meta.main) writeFileSync(pageFile, rewritten(readFileSync(pageFile, 'utf8')));
