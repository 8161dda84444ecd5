import { executionNameOf } from '../../contract/execution-name.ts';
import type { Message, PageCommand, PageRequest } from '../../contract/message.ts';
import { names } from '../../contract/names.ts';
import { plainLine } from '../../contract/plain-line.ts';
import type { Region } from '../../contract/region.ts';
import { executionLink, workflowsLink } from '../../shared/console-link.ts';
import { policyInTheWay } from '../../shared/denial.ts';
import { lowerMinReplicas, minReplicas } from '../../shared/min-replicas.ts';
import { runbookSection } from '../../shared/runbook-link.ts';
import { minuteOf } from '../../shared/time.ts';
import { executionArnOf } from '../../state/claim.ts';
import { incidentsOf, type Trouble } from '../incidents.ts';
import { commandOf } from './gdf-command.ts';

export type { Message, PageCommand, PageRequest };

/** The words with which the subject of each kind of page begins. People's mail rules match them. */
const subjectPrefixes = {
  /** An outage has begun. */
  began: 'ALARM',
  question: 'APPROVE?',
  failedOver: 'FAILED OVER',
  degraded: 'DEGRADED: FAILED OVER',
  /** The primary was moved on purpose. */
  switchedOver: 'SWITCHED OVER',
  separated: 'SEPARATED',
  adopted: 'ADOPTED',
  /** Nothing was changed. People must decide something, or get the answer to their request. */
  held: 'HELD, nothing changed',
  dryRun: 'DRY RUN, nothing changed',
  /** A run failed. */
  failed: 'HELP',
  /** A rehearsal ended. */
  gameDay: 'GAME DAY',
  /** A cache was restored from a backup, and clients are directed to it. */
  restored: 'RESTORED',
  /** A person directed clients to another existing cluster, without a restore. */
  ledTo: 'CLIENTS MOVED',
  /** A cache is being restored, or waits for people. */
  restoring: 'RESTORE',
  /** A backup failed, or is in doubt. */
  backup: 'BACKUP',
  difference: 'DIFFERENCE',
  /** A cache takes writes, but has lost its keys. */
  emptied: 'DATA LOST',
  /** An outage or another problem is over. */
  over: 'OK',
  /** Somebody tests whether pages arrive. */
  test: 'TEST',
} as const;
export type PageKind = keyof typeof subjectPrefixes;

/** The content of a page, as data. `renderPage` turns it into text. */
export interface Page {
  readonly kind: PageKind;
  readonly datastore: string | undefined;
  readonly region: Region;
  /** When the outage began that the page is about. This time identifies the outage in all its pages. */
  readonly outage?: string | undefined;
  /** Additional text at the end of the subject. */
  readonly headline?: string | undefined;
  /** Line 1: who can write, and who cannot. */
  readonly clients: string;
  /** Line 2: the one thing to do now, or that there is none. */
  readonly todo: string;
  /** The most important fact comes first. */
  readonly facts: readonly string[];
  /** Lines that belong together, such as the evidence. They follow the facts if there is room, or else the commands. */
  readonly details?: readonly string[];
  /** Execution inputs that would resolve the problem, each with the Region to start it in and its purpose. */
  readonly requests?: readonly PageRequest[];
  readonly commands?: readonly PageCommand[];
  readonly execution?: string | undefined;
  /** The headings of the runbook sections with more details. */
  readonly about: readonly [string, ...string[]];
  /** The trouble that begins, if a later page `ends` it. `pageOnce` sets both for the pages of an outage. */
  readonly opens?: Trouble | undefined;
  readonly ends?: readonly Trouble[];
  /** Whether the pager wakes somebody. By default, `opens` and the kind of the page decide that. */
  readonly wakes?: boolean;
  /** Makes the key of an incident unique, if people must resolve it. Default: the name of the execution. */
  readonly occasion?: string;
}

/** A page as text, with what the pager and the chat get of it. Pure. */
export const renderPage = (given: Page): Message => {
  const page = withReplicaAdvice(given);
  const { kind, datastore = 'a datastore', region, outage, headline } = page;
  const name = outage === undefined ? '' : `, outage of ${minuteOf(outage)}`;
  const word = kind === 'question' ? subjectPrefixes[kind] : `${subjectPrefixes[kind]}:`;
  const subject = `${word} ${datastore} in ${region}${name}${headline === undefined ? '' : `: ${headline}`}`;
  const commands = page.commands ?? [];
  const links = linksOf(page);
  return {
    subject: subject.replace(/[^\x20-\x7e]+/g, ' ').slice(0, 100),
    body: bodyOf(page, { commands: commands.map(commandLines), links }),
    chat: {
      body: bodyOf(page, { commands: commands.map(forChat), links: [] }),
      links: [...commands.flatMap(({ link }) => link ?? []), ...links],
      thread: threadOf(page),
    },
    pager: incidentsOf(page),
  };
};

/** More lines before the commands would push them off the screen of a phone. Two of the lines are empty. */
const maxLines = 12;

/** The parts of a body that differ by channel. */
interface Parts {
  readonly commands: readonly (readonly string[])[];
  readonly links: readonly string[];
}

/**
 * First who can write, then what to do, then the rest. Reasons and causes come from people and other services. So each
 * line is cleaned: it stays one line, without control characters.
 */
const bodyOf = (page: Page, { commands, links }: Parts): string => {
  const { facts, details = [] } = page;
  const all = [...facts, ...details];
  const lead = [page.clients, ...onDenial(all), page.todo];
  const maxFacts = maxLines - 2 - lead.length;
  const room = all.length <= maxFacts ? all.length : Math.min(facts.length, maxFacts);
  return [
    lead,
    all.slice(0, room),
    ...(page.requests ?? []).map(requestLines),
    ...commands,
    room < all.length ? ['More facts:', ...all.slice(room)] : [],
    [
      ...(page.execution === undefined ? [] : [`Execution: ${page.execution}`]),
      ...links.map((link) => `Console: ${link}`),
      `Runbook: ${page.about.map(runbookSection).join(', ')}`,
    ],
  ]
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.map(plainLine).join('\n'))
    .join('\n\n');
};

/** The page's execution in the console, and the state machines of each other Region in which it offers a run. */
const linksOf = ({ execution, region, requests = [] }: Page): readonly string[] => {
  const own = execution && executionLink(executionArnOf(execution));
  const others = new Set(requests.map((each) => each.region).filter((each) => !own || each !== region));
  return [own, ...[...others].map(workflowsLink)].flatMap((link) => link || []);
};

/** The gdf command, and below it the input for the console. Each has a line of its own, so that it is easy to copy. */
const requestLines = (request: PageRequest): readonly string[] => {
  const { why, region, machine = names.stateMachine, input } = request;
  return [
    `${why}:`,
    commandOf(request),
    `Without gdf, start an execution of the state machine "${machine}" in ${region} with:`,
    JSON.stringify(input),
  ];
};

const commandLines = ({ why, gdf, command, link }: PageCommand): readonly string[] => [
  `${why}:`,
  ...(gdf === undefined ? [] : [gdf, 'Without gdf:']),
  ...command.split('\n'),
  ...(link === undefined ? [] : [link]),
];

/** Everybody in a channel can read a chat, so it gets no task token. */
const forChat = (each: PageCommand): readonly string[] => {
  if (!each.command.includes('--task-token')) return commandLines({ ...each, link: undefined });
  return each.gdf === undefined ? [] : [`${each.why}:`, each.gdf];
};

/** One thread for each outage, or else for each run. */
const threadOf = ({ datastore = 'unknown', outage, execution }: Page): string | undefined =>
  outage === undefined ? execution && executionNameOf(execution) : `${datastore}-${outage}`;

/**
 * A line on the policy that denied a call, if the facts show one. It comes before advice that cannot work meanwhile.
 */
export const onDenial = (facts: readonly string[]): readonly string[] =>
  facts
    .flatMap((fact) => policyInTheWay(fact) ?? [])
    .slice(0, 1)
    .map((policy) => `Access is denied: ${policy}.`);

/**
 * Adds the remedy if a page quotes a cache that answers NOREPLICAS. Many kinds of page may, and the error of a
 * failed run has the answer only as text. The result is for people, and decides nothing.
 */
export const withReplicaAdvice = (page: Page): Page => {
  const { kind, region, clients, todo, facts, details = [], commands = [], about } = page;
  if (kind === 'over' || ![clients, ...facts, ...details].some((line) => /\bNOREPLICAS\b/.test(line))) return page;
  const cause = `The cache has fewer replicas than ${minReplicas} demands`;
  return {
    ...page,
    // A primary that is cut off must not take writes again while another Region takes over.
    todo: /TakesNoWrites$/.test(about[0])
      ? `${cause}: lower it with the commands below. If that does not help: ${todo}`
      : `${todo} ${cause}. Unless another Region takes over, lower it with the commands below.`,
    commands: [
      {
        why: 'To find the parameter group (change the Region if the cache has no cluster there)',
        command: `aws elasticache describe-cache-clusters --region ${region} --output text --query 'CacheClusters[].[ReplicationGroupId,CacheParameterGroup.CacheParameterGroupName]'`,
      },
      {
        why: 'To let the cache take writes again',
        command: lowerMinReplicas({ region, group: "'THAT GROUP'", to: 0 }),
      },
      ...commands,
    ],
  };
};
