import * as z from 'zod';
import { questionsThrough } from '../../functions/aws/questions.ts';
import type { ApprovalRequest } from '../../functions/contract/approval.ts';
import type { GameDayPause } from '../../functions/contract/journal.ts';
import { knownParts } from '../../functions/contract/known-parts.ts';
import type { Region } from '../../functions/contract/region.ts';
import { RunState } from '../../functions/contract/run-state.ts';
import { isOpenQuestion } from '../../functions/decision/answer.ts';
import { valueIfAnswered } from '../../functions/shared/call-result.ts';
import { durationOf } from '../../functions/shared/time.ts';
import { whileThrottled } from '../../functions/shared/while-throttled.ts';
import { executionArnOf } from '../../functions/state/claim.ts';
import { byRegion } from '../../functions/state/io/by-region.ts';
import { readIncidentIn } from '../aws/journal-in.ts';
import { theDatastore } from '../datastores.ts';
import { asked, explain, refuseBadCredentials } from '../failure.ts';
import { statesIn } from '../runs/start-run.ts';
import type { Session } from '../session.ts';
import { beginToReadClients, type ClientsNow } from '../status/clients-now.ts';
import { UsageError } from '../usage-error.ts';

/** A run that is waiting for approval, and the task token for responding to it. */
export interface Question {
  readonly region: Region;
  readonly request: ApprovalRequest;
  readonly state: RunState;
  readonly token: string;
  /** Set if a game day has paused writes. */
  readonly gameDayPause?: GameDayPause | undefined;
  /**
   * Whether clients can write right now. The evidence in `state` dates from the request and comes from only one Region.
   */
  readonly clients: ClientsNow;
}

type Waiting = Omit<Question, 'clients'>;

/** The input of the function that requests approval. */
const Sent = z.object({ state: RunState, token: z.string() });

/**
 * Reads a datastore's pending approval requests in these Regions. Also returns the reason for each Region that could
 * not be read.
 */
export const openQuestions = async (
  session: Session,
  { name, regions }: { readonly name: string; readonly regions: readonly Region[] },
): Promise<{ readonly open: readonly Question[]; readonly unread: readonly string[] }> => {
  const readClients = beginToReadClients(session, theDatastore(session.config, name));
  const read = await byRegion(regions, (region) => readIncidentIn(session, { name, region }));
  refuseBadCredentials(session, read);
  const unread = [...read].flatMap(([region, incident]) =>
    incident.outcome === 'answered' ? [] : [explain(incident.detail, session.place(region))],
  );
  const open = [...read].flatMap(([region, incident]) => {
    const found = valueIfAnswered(incident);
    const { approval: request, gameDayPause } = found ?? {};
    return found && request && isOpenQuestion(found, Date.now()) ? [{ region, request, gameDayPause }] : [];
  });
  const found = await Promise.all(open.map((question) => withToken(session, question)));
  const waiting = found.flatMap((question) => question ?? []);
  if (waiting.length === 0) return { open: [], unread };
  const { clients } = await readClients();
  return { open: waiting.map((question) => ({ ...question, clients })), unread };
};

/** Formats the age of a request, such as `95 s ago`. Pure. */
export const ageOf = ({ askedAt }: ApprovalRequest, now: number): string =>
  `${durationOf(now - Date.parse(askedAt))} ago`;

/** Reads the task token from the execution history. Undefined if the run is no longer waiting. */
const withToken = async (
  session: Session,
  { region, request, gameDayPause }: Pick<Question, 'region' | 'request' | 'gameDayPause'>,
): Promise<Waiting | undefined> => {
  const read = () => questionsThrough(statesIn(session, region)).read(executionArnOf(request.owner));
  const waiting = await asked(session.place(region), () => whileThrottled(session.world(region), read));
  if (!waiting) return undefined;
  const sent = knownParts(Sent, waiting);
  if (!sent)
    throw new UsageError(
      `this version of gdf cannot read the approval request from ${region}: use the AWS CLI command in the page`,
    );
  return { region, request, gameDayPause, ...sent };
};
