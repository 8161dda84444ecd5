import { names } from '../../contract/names.ts';
import { plainLine } from '../../contract/plain-line.ts';
import type { Region } from '../../contract/region.ts';
import { policyInTheWay } from '../../shared/denial.ts';
import { runbookSection } from '../../shared/runbook-link.ts';
import { minuteOf } from '../../shared/time.ts';

/** The words with which the subject of each kind of page begins. People's mail rules match them. */
export const words = {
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
  /** An outage or another problem is over. */
  over: 'OK',
} as const;
export type PageKind = keyof typeof words;

/** The content of a page, as data. `renderPage` turns it into text. */
export interface Page {
  readonly kind: PageKind;
  readonly datastore: string | undefined;
  readonly region: Region;
  /** When the outage began that the page is about. This time identifies the outage in all its pages. */
  readonly outage?: string | undefined;
  /** Additional text at the end of the subject. */
  readonly headline?: string | undefined;
  /** Whether clients are served. */
  readonly clients: string;
  /** What people must do now, or that they need to do nothing. */
  readonly todo: string;
  readonly facts: readonly string[];
  /** Execution inputs that would resolve the problem, each with the Region to start it in and its purpose. */
  readonly requests?: readonly PageRequest[];
  /** Commands to paste, each with its purpose. A command may have several lines. */
  readonly commands?: readonly { readonly why: string; readonly command: string }[];
  readonly execution?: string | undefined;
  /** The headings of the runbook sections with more details. */
  readonly about: readonly [string, ...string[]];
}

export interface PageRequest {
  readonly why: string;
  readonly region: Region;
  /** The state machine, if it is not `failover`. */
  readonly machine?: string;
  readonly input: Readonly<Record<string, unknown>>;
}

/** The text of a page. SNS takes subjects of at most 100 printable ASCII characters. */
export interface Message {
  readonly subject: string;
  readonly body: string;
}

/**
 * The text of a page: first whether clients are served, then what to do, then the rest. Reasons and causes come from
 * people and other services. So each line is cleaned: it stays one line, without control characters.
 */
export const renderPage = (page: Page): Message => {
  const { kind, datastore = 'a datastore', region, outage, headline } = page;
  const name = outage === undefined ? '' : `, outage of ${minuteOf(outage)}`;
  const word = kind === 'question' ? words[kind] : `${words[kind]}:`;
  const subject = `${word} ${datastore} in ${region}${name}${headline === undefined ? '' : `: ${headline}`}`;
  const paragraphs = [
    [page.clients, ...onDenial(page.facts), page.todo],
    page.facts,
    ...(page.requests ?? []).map(({ why, region: there, machine = names.stateMachine, input }) => [
      `${why}, start an execution of the state machine "${machine}" in ${there} with:`,
      JSON.stringify(input),
    ]),
    ...(page.commands ?? []).map(({ why, command }) => [`${why}:`, ...command.split('\n')]),
    [
      ...(page.execution === undefined ? [] : [`Execution: ${page.execution}`]),
      `Runbook: ${page.about.map(runbookSection).join(', ')}`,
    ],
  ];
  return {
    subject: subject.replace(/[^\x20-\x7e]+/g, ' ').slice(0, 100),
    body: paragraphs
      .filter((lines) => lines.length > 0)
      .map((lines) => lines.map(plainLine).join('\n'))
      .join('\n\n'),
  };
};

/**
 * A line on the policy that denied a call, if the facts show one. It comes before advice that cannot work meanwhile.
 */
export const onDenial = (facts: readonly string[]): readonly string[] =>
  facts
    .flatMap((fact) => policyInTheWay(fact) ?? [])
    .slice(0, 1)
    .map((policy) => `Access is denied: ${policy}.`);
