import * as z from 'zod';
import { journal } from '../aws/journal.ts';
import { questions } from '../aws/questions.ts';
import { type Answered, type ConsoleAnswer, parseAnswer } from '../contract/answer.ts';
import type { Asked } from '../contract/approval.ts';
import { InvalidRequest } from '../contract/errors.ts';
import { Run } from '../contract/execution.ts';
import type { Settings } from '../contract/settings.ts';
import { requestNamed, taskAnswerOf, whyNotSecondPerson } from '../decision/answer.ts';
import { deployed } from '../middleware/deployed.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import type { Ports, Questions } from '../ports.ts';
import { executionLink } from '../shared/console-link.ts';
import { whileThrottled } from '../shared/while-throttled.ts';
import { executionArnOf } from '../state/claim.ts';
import { datastoreOf } from '../state/observation.ts';
import { principalOf } from '../state/principal.ts';

type Used = Pick<Ports, 'clock' | 'journal'> & { readonly questions: Questions };

const AnswerInput = z.object({ answer: z.unknown() });

/** Only the fields that are needed from the waiting run, which may have started under a different release. */
const Asking = z.object({ run: Run.pick({ trigger: true, requestedBy: true }).loose() });

/**
 * Task state `AnswerRequest`: approves or declines one request, like `gdf approve`.
 *
 * An invalid or late response fails with `InvalidRequest` and leaves the request unchanged. Safe to retry, because a
 * task token accepts only one response.
 */
export const answerRequest =
  ({ clock, journal, questions }: Used, { region, config }: Settings) =>
  async (input: z.infer<typeof AnswerInput>): Promise<Answered> => {
    const answer = parseAnswer(input.answer);
    datastoreOf(config, answer.datastore);
    const incident = await journal.readIncident(answer.datastore);
    const { owner, asked } = requestNamed(incident, { id: answer.request, region, now: clock.now().getTime() });
    const person = principalOf(answer.by);
    if ('problem' in person) throw new InvalidRequest(`Enter your own name in "by": ${person.problem}.`);

    const execution = executionArnOf(owner);
    const link = executionLink(execution);
    const closed = `The run has already received a response or has ended. See ${link ?? execution}`;
    const waiting = await whileThrottled({ clock }, () => questions.read(execution));
    if (!waiting) throw new InvalidRequest(closed);
    if (whyNotSecondPerson({ ...Asking.parse(waiting.state), asked }, answer) !== undefined)
      throw new InvalidRequest(`${answer.by} started this run, so a different person must approve it.`);

    if (!answer.dryRun)
      await questions.answer(waiting.token, taskAnswerOf(asked, answer)).catch((cause: unknown) => {
        throw isTokenClosed(cause) ? new InvalidRequest(closed, { cause }) : cause;
      });
    return { ...resultOf(asked, answer), link, execution };
  };

/** https://docs.aws.amazon.com/step-functions/latest/apireference/API_SendTaskSuccess.html */
const isTokenClosed = (error: unknown): boolean => ['TaskTimedOut', 'TaskDoesNotExist'].includes(Object(error).name);

const resultOf = (
  { action, datastore, target }: Asked,
  { by, decline, dryRun }: ConsoleAnswer,
): Pick<Answered, 'summary' | 'outcome'> => {
  const change =
    action === 'promote' ? `the failover of ${datastore} to ${target}` : `the separation of ${datastore} in ${target}`;
  if (dryRun)
    return { summary: `Dry run: ${by} would ${decline ? 'decline' : 'approve'} ${change}.`, outcome: 'planned' };
  return decline
    ? { summary: `${by} declined ${change}.`, outcome: 'declined' }
    : { summary: `${by} approved ${change}. The run is rechecking everything.`, outcome: 'approved' };
};

export const answerRequestStep = step(AnswerInput, { clock, journal, questions }, answerRequest);
export const handler = deployed(answerRequestStep);
