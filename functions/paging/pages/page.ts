import {
  type Advice,
  type Audience,
  advice,
  joined,
  machineName,
  print,
  runbookSection,
} from '../../contract/advice.ts';
import { parseExecutionName } from '../../contract/execution-name.ts';
import type { Message, PageCommand, PageRequest } from '../../contract/message.ts';
import { names } from '../../contract/names.ts';
import { type Page, type PageKind, subjectPrefixes } from '../../contract/page.ts';
import { plainLine } from '../../contract/plain-line.ts';
import { executionLink, workflowsLink } from '../../shared/console-link.ts';
import { formatMinute } from '../../shared/time.ts';
import { ownerExecutionArn } from '../../state/claim.ts';
import { getPageIncidents } from '../incidents.ts';
import { type Caches, type ComposedPage, composePage } from './compose.ts';
import { toGdfCommand } from './gdf-command.ts';

export type { Message, Page, PageCommand, PageKind, PageRequest };

/** Renders a page as text, together with its pager and chat variants. Pure. */
export const renderPage = (draft: Page, audience: Audience & Caches): Message => {
  const page = composePage(draft, audience);
  const { kind, outage, headline, commands } = page;
  const name = outage === undefined ? '' : `, outage at ${formatMinute(outage)}`;
  const word = kind === 'question' ? subjectPrefixes[kind] : `${subjectPrefixes[kind]}:`;
  const subject = `${word} ${formatResource(page)}${name}${headline === undefined ? '' : `: ${headline}`}`;
  const links = listConsoleLinks(page);
  return {
    subject: subject.replace(/[^\x20-\x7e]+/g, ' ').slice(0, 100),
    body: renderBody(page, { audience, commands: commands.map((each) => commandLines(each, audience)), links }),
    chat: {
      body: renderBody(page, {
        audience,
        commands: commands.map((each) => chatCommandLines(each, audience)),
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
interface Parts {
  readonly audience: Audience;
  readonly commands: readonly (readonly Advice[])[];
  readonly links: readonly string[];
}

/**
 * The body states who can write, then what to do, then the details. Reasons and causes come from users and other
 * services, so each line is sanitised to a single line without control characters.
 */
const renderBody = (page: ComposedPage, { audience, commands, links }: Parts): string => {
  const { facts, details = [] } = page;
  const all = [...facts, ...details];
  const lead = [page.line, ...page.denial, page.todo];
  const maxFacts = maxLines - 2 - lead.length;
  const room = all.length <= maxFacts ? all.length : Math.min(facts.length, maxFacts);
  return [
    lead,
    all.slice(0, room),
    ...(page.requests ?? []).map(requestLines),
    ...commands,
    room < all.length ? ['More details:', ...all.slice(room)] : [],
    [
      ...(page.execution === undefined ? [] : [`Execution: ${page.execution}`]),
      ...links.map((link) => `Console: ${link}`),
      runbookLine(page),
    ],
  ]
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.map((line: Advice) => plainLine(print(audience, line))).join('\n'))
    .join('\n\n');
};

/** The last line of a page. */
const runbookLine = ({ about }: Page): Advice => advice`Runbook: ${joined(about.map(runbookSection), ', ')}`;

/**
 * Returns console links to the page's execution, and to the state machines in each other Region where the page suggests
 * a run.
 */
const listConsoleLinks = ({ execution, region, requests = [] }: Page): readonly string[] => {
  const executionUrl = execution && executionLink(ownerExecutionArn(execution));
  const others = new Set(requests.map((each) => each.region).filter((each) => !executionUrl || each !== region));
  return [executionUrl, ...[...others].map(workflowsLink)].flatMap((link) => link || []);
};

/**
 * Formats the gdf command, followed by the equivalent console input. Each is on its own line so that it is easy to
 * copy.
 */
const requestLines = (request: PageRequest): readonly Advice[] => {
  const { why, region, machine = names.stateMachine, input } = request;
  return [
    `${why}:`,
    toGdfCommand(request),
    advice`Without gdf, start an execution of the "${machineName(machine)}" state machine in ${region} with:`,
    JSON.stringify(input),
  ];
};

const commandLines = ({ why, gdf, command, link }: PageCommand, audience: Audience): readonly Advice[] => [
  advice`${why}:`,
  ...(gdf === undefined ? [] : [gdf, 'Without gdf:']),
  ...print(audience, command).split('\n'),
  ...(link === undefined ? [] : [link]),
];

/** Everyone in a channel can read a chat message, so it never includes the task token. */
const chatCommandLines = (each: PageCommand, audience: Audience): readonly Advice[] => {
  if (!print(audience, each.command).includes('--task-token'))
    return commandLines({ ...each, link: undefined }, audience);
  return each.gdf === undefined ? [] : [advice`${each.why}:`, each.gdf];
};

/** Uses one thread per outage, or per run if there is no outage. */
const getThreadId = ({ datastore = 'unknown', outage, execution }: Page): string | undefined =>
  outage === undefined ? execution && parseExecutionName(execution) : `${datastore}-${outage}`;
