import { names } from '../../functions/contract/names.ts';
import { expectGdfOutput } from '../stage/actors/gdf.ts';
import type { Scenario, Stage } from '../stage/stage.ts';
import { losePrimary, minute, untilPaged, untilPublished } from './moves.ts';

type Input = Record<string, unknown>;

const questions = ({ see }: Stage): readonly string[] =>
  see.pages().flatMap(({ detail }) => (String(detail?.message).includes('--task-token') ? `${detail?.message}` : []));

/** The console inputs in the next approval request. */
const nextInputs = async (stage: Stage): Promise<readonly Input[]> => {
  const before = questions(stage).length;
  await stage.until('people are asked', () => questions(stage).length > before, { within: 30 * minute });
  return (questions(stage)[before]?.match(/^\{.*\}$/gm) ?? []).map((line) => JSON.parse(line));
};

/**
 * Starts a workflow, and throws unless the console's final text matches: the status, followed by the cause or output.
 */
const consoleOf =
  (stage: Stage, workflow: string = names.approval) =>
  async (input: Input, words: RegExp): Promise<void> => {
    const arn = await stage.people.start(stage.preferred, { datastore: undefined, ...input }, { workflow });
    const end = () =>
      stage.history.entries.findLast(
        ({ kind, name, detail }) => kind === 'execution' && name !== 'RUNNING' && arn.endsWith(`:${detail?.execution}`),
      );
    await stage.until('the execution ends', () => end() !== undefined, { within: 10 * minute });
    const shown = `${end()?.name} ${end()?.detail?.cause ?? end()?.detail?.output}`;
    if (!words.test(shown)) throw new Error(`${JSON.stringify(input)} ends with ${shown}`);
  };

/** Operators who have the AWS console but no shell. */
export const inTheConsole: readonly Scenario[] = [
  {
    name: 'console-approves-after-wrong-answers',
    about:
      'Invalid and late responses fail with a one-line error, do not page, and leave the request open. A valid response promotes.',
    shape: 'default',
    policy: { approval: 120 },
    play: async (stage) => {
      const answer = consoleOf(stage);
      losePrimary(stage);
      const [old] = await nextInputs(stage);
      const [line] = await nextInputs(stage);
      await answer({ ...old, by: 'ann' }, /^FAILED This is not the id of the open request\. .* UTC\.$/);
      await answer({ ...line }, /^FAILED Enter your own name in "by"/);
      await answer({ ...line, by: 'ann', declined: true }, /^FAILED the input: Unrecognized key: "declined"/);
      await answer({ ...line, by: 'ann', datastore: 'session' }, /^FAILED there is no datastore named "session"/);
      await answer({ ...line, by: 'ann', dryRun: true }, /^SUCCEEDED \{"summary":"Dry run: ann would approve/);
      await answer({ ...line, by: 'ann', decline: true, dryRun: true }, /^SUCCEEDED .*Dry run: ann would decline/);
      await answer({ ...line, by: 'Ann ' }, /^SUCCEEDED \{"summary":"Ann approved the failover of sessions to us-w/);
      await untilPublished(stage);
      await answer({ ...line, by: 'bob', decline: true }, /^FAILED The request has already been approved/);
      await stage.advance(3 * minute);
      if (stage.see.pages().some(({ detail }) => /executions-failed|HELP/.test(String(detail?.subject))))
        throw new Error('a wrong answer paged');
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'console-override-takes-two',
    about:
      'The operator who starts an override that may lose data can decline it in the console, but only someone else can approve it.',
    shape: 'default',
    play: async (stage) => {
      const answer = consoleOf(stage);
      const request = { override: ['DataStillArriving', 'TooFewConfirmations', 'NotPersistent'], requestedBy: 'ada' };
      await stage.people.start(stage.preferred, request);
      const [first, decline] = await nextInputs(stage);
      await answer({ ...first, by: 'Ada' }, /^FAILED Ada started this run, so a different person must approve it\.$/);
      await answer({ ...decline, by: 'ada' }, /^SUCCEEDED \{"summary":"ada declined the failover/);
      await stage.advance(minute);
      await answer({ ...first, by: 'bob' }, /^FAILED The request was already declined/);

      const stopped = await stage.people.start(stage.preferred, request);
      const [second] = await nextInputs(stage);
      await stage.people.stop(stopped);
      await answer(
        { ...second, by: 'bob' },
        /^FAILED The run has already received a response or has ended\. See https:/,
      );

      await stage.people.start(stage.preferred, request);
      const [third] = await nextInputs(stage);
      await answer({ ...third, by: 'bob' }, /^SUCCEEDED/);
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'console-approves-a-separation',
    about:
      "The input that approved a promotion does not approve a separation in the same run. The separation's own input does.",
    shape: 'default',
    policy: { separation: 'approve' },
    play: async (stage) => {
      const answer = consoleOf(stage);
      losePrimary(stage);
      const [promote] = await nextInputs(stage);
      stage.elasticache.behaviour.failoverWhilePrimaryDark = 'refused';
      const [[separate]] = await Promise.all([nextInputs(stage), answer({ ...promote, by: 'ann' }, /^SUCCEEDED/)]);
      await answer({ ...promote, by: 'ann' }, /^FAILED This is not the id/);
      await answer({ ...separate, by: 'ann' }, /^SUCCEEDED \{"summary":"ann approved the separation/);
      await untilPaged(stage, 'SEPARATED');
    },
    expect: { promotions: 0, separations: 1, converges: false },
  },
  {
    name: 'console-fails-over-without-the-approval-workflow',
    about: 'Without approveInConsole, the input in APPROVE? fails over, and the output begins with the endpoint.',
    shape: 'no-witness',
    play: async (stage) => {
      losePrimary(stage);
      const [line] = await nextInputs(stage);
      const summary = /^SUCCEEDED \{"summary":"us-west-2 is now the primary of sessions at sessions-usw2\S+:6379, /;
      await consoleOf(stage, names.stateMachine)({ ...line }, summary);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'console-shows-one-line',
    about: 'Each workflow rejects a typo with a one-line error, and begins its output with a sentence.',
    shape: 'backups',
    gameDays: true,
    play: async (stage) => {
      for (const [workflow, input] of Object.entries({
        [names.stateMachine]: { datastore: 'sessions' },
        [names.gameDay]: { datastore: 'sessions', dryRun: true },
        [names.backup]: { cache: 'catalog' },
        [names.restore]: { cache: 'catalog', dryRun: true },
      })) {
        const start = consoleOf(stage, workflow);
        await start({ ...input, resaon: 'x' }, /^FAILED the input: Unrecognized key: "resaon"; [^\\\n]*$/);
        await start(input, /^SUCCEEDED \{"summary":"[^".]+\.","(outcome|verdict)"/);
      }
    },
    expect: { promotions: 0 },
  },
];

export const failbackWaits: Scenario = {
  name: 'failback-waits-for-the-change',
  about:
    'Right after a move, gdf offers to wait until ElastiCache has finished. It then fails back to the home Region.',
  play: async (stage) => {
    Object.assign(stage.elasticache.delays, { promotionSettled: 4 * minute });
    await expectGdfOutput(stage, 'gdf switchover', { status: 0, words: /us-west-2 is the primary/ });
    await expectGdfOutput(stage, 'gdf switchover --region us-east-1', { status: 1, words: /add --wait/ });
    // The operator confirms the dry run from after the wait, not the one that the change blocked.
    const words = /Waiting up to .* for the change to finish(?!.*ChangeInProgress)/s;
    await expectGdfOutput(stage, 'gdf switchover --region us-east-1 --wait', { status: 0, words });
  },
  expect: { promotions: 2, primary: 'us-east-1' },
};
