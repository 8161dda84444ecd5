import {
  type Advice,
  type Audience,
  advice,
  joinAdvice,
  machineName,
  print,
  runbookSection,
} from '../../contract/advice.ts';
import { parseExecutionName } from '../../contract/execution-name.ts';
import type { Message, PageCommand, PageRequest } from '../../contract/message.ts';
import { names } from '../../contract/names.ts';
import { type Page, type PageKind, subjectPrefixes } from '../../contract/page.ts';
import { sanitiseLine } from '../../contract/sanitise-line.ts';
import { buildExecutionLink, buildWorkflowListLink } from '../../shared/console-link.ts';
import { formatMinute } from '../../shared/time.ts';
import { getOwnerExecutionArn } from '../../state/lock.ts';
import { getPageIncidents } from '../incidents.ts';
import { type Caches, type ComposedPage, composePage } from './compose.ts';
import { toGdfCommand } from './gdf-command.ts';
import { describeConsoleSteps } from './without-gdf.ts';

export type { Message, Page, PageCommand, PageKind, PageRequest };

/** Renders a page as text, together with its pager and chat variants. Pure. */
export const renderPage = (draft: Page, audience: Audience & Caches): Message => {
  const page = composePage(draft, audience);
  const { kind, outage, headline, commands } = page;
  const outageSuffix = outage === undefined ? '' : `, outage at ${formatMinute(outage)}`;
  const prefix = kind === 'question' ? subjectPrefixes[kind] : `${subjectPrefixes[kind]}:`;
  const subject = `${prefix} ${formatResource(page)}${outageSuffix}${headline === undefined ? '' : `: ${headline}`}`;
  const links = listConsoleLinks(page);
  const parts = { audience, consoleSteps: describeConsoleSteps(page, audience, draft.action) };
  return {
    subject: subject.replace(/[^\x20-\x7e]+/g, ' ').slice(0, 100),
    body: renderBody(page, { ...parts, commands: commands.map((entry) => formatCommand(entry, audience)), links }),
    chat: {
      body: renderBody(page, {
        ...parts,
        commands: commands.map((entry) => formatChatCommand(entry, audience)),
        links: [],
      }),
      links: [...commands.flatMap(({ link }) => link ?? []), ...links],
      thread: getThreadId(page),
    },
    pager: getPageIncidents(page),
  };
};

/** A page about several caches lists its Regions in the headline instead. */
const formatResource = ({ datastore = 'a datastore', caches, region }: Page): string => {
  if (!caches) return `${datastore} in ${region}`;
  return caches.length > 1 ? `${caches.length} caches` : caches.join();
};

/** Any more lines would push the commands off a phone's screen. Two of these lines are blank. */
const maxLines = 12;

/** The parts of a body that differ by channel. */
interface BodyParts {
  readonly audience: Audience;
  readonly commands: readonly (readonly Advice[])[];
  readonly consoleSteps: readonly Advice[];
  readonly links: readonly string[];
}

/**
 * The body states who can write, then what to do, then the details. Reasons and causes come from users and other
 * services, so each line is sanitised to a single line without control characters.
 */
const renderBody = (page: ComposedPage, { audience, commands, consoleSteps, links }: BodyParts): string => {
  const { facts, details = [] } = page;
  const allFacts = [...facts, ...details];
  const openingLines = [page.line, ...page.denial, page.action];
  const maxFacts = maxLines - 2 - openingLines.length;
  const factCount = allFacts.length <= maxFacts ? allFacts.length : Math.min(facts.length, maxFacts);
  return [
    openingLines,
    allFacts.slice(0, factCount),
    ...(page.requests ?? []).flatMap((request) => [
      ...(request.prerequisites ?? []).map((command) => formatCommand(command, audience)),
      formatRequest(request),
    ]),
    ...commands,
    consoleSteps,
    factCount < allFacts.length ? ['More details:', ...allFacts.slice(factCount)] : [],
    [
      ...(page.execution === undefined ? [] : [`Execution: ${page.execution}`]),
      ...links.map((link) => `Console: ${link}`),
      formatRunbookLine(page),
    ],
  ]
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.map((line: Advice) => sanitiseLine(print(audience, line))).join('\n'))
    .join('\n\n');
};

/** The last line of a page. */
const formatRunbookLine = ({ runbookSections }: Page): Advice =>
  advice`Runbook: ${joinAdvice(runbookSections.map(runbookSection), ', ')}`;

/**
 * Returns console links to the page's execution, and to the state machines in each other Region where the page suggests
 * a run.
 */
const listConsoleLinks = ({ execution, region, requests = [] }: Page): readonly string[] => {
  const executionUrl = execution && buildExecutionLink(getOwnerExecutionArn(execution));
  const otherRegions = new Set(
    requests.map((entry) => entry.region).filter((entry) => !executionUrl || entry !== region),
  );
  return [executionUrl, ...[...otherRegions].map(buildWorkflowListLink)].flatMap((link) => link || []);
};

/**
 * Formats the gdf command, followed by the equivalent console input. Each is on its own line so that it is easy to
 * copy.
 */
const formatRequest = (request: PageRequest): readonly Advice[] => {
  const { label, region, stateMachine = names.stateMachine, input } = request;
  return [
    `${label}:`,
    toGdfCommand(request),
    advice`Without gdf, start an execution of the "${machineName(stateMachine)}" state machine in ${region} with:`,
    JSON.stringify(input),
  ];
};

const formatCommand = ({ label, gdf, command, link }: PageCommand, audience: Audience): readonly Advice[] => [
  advice`${label}:`,
  ...(gdf === undefined ? [] : [gdf, 'Without gdf:']),
  ...print(audience, command).split('\n'),
  ...(link === undefined ? [] : [link]),
];

/** Everyone in a channel can read a chat message, so it never includes the task token. */
const formatChatCommand = (entry: PageCommand, audience: Audience): readonly Advice[] => {
  if (!print(audience, entry.command).includes('--task-token'))
    return formatCommand({ ...entry, link: undefined }, audience);
  return entry.gdf === undefined ? [] : [advice`${entry.label}:`, entry.gdf];
};

/** Uses one thread per outage, or per run if there is no outage. */
const getThreadId = ({ datastore = 'unknown', outage, execution }: Page): string | undefined =>
  outage === undefined ? execution && parseExecutionName(execution) : `${datastore}-${outage}`;
