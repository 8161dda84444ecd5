import { expect, test } from '@jest/globals';
import { extractSteps } from '../../report/aws/read-execution.ts';
import { describeLoss } from '../../report/compose/loss.ts';
import { Report } from '../../report/contract.ts';
import { describeReadError, describeRunError } from '../../report/failure.ts';
import { toRunRecordFromJournal } from '../../report/find-run.ts';
import { buildReport } from '../../report/main.ts';
import { east, endpointOf, west } from '../support/sessions.ts';
import { aSource, at, observed, outcome, run, state } from './a-source.ts';

const jsonOf = (changes: Parameters<typeof aSource>[0] = {}) => buildReport(aSource(changes)).json;

test('a failover report begins with the new primary, the write downtime and the possible loss', () => {
  const report = jsonOf();
  expect(Report.parse(report)).toEqual(report);
  expect(report.verdict).toMatchObject({
    headline: 'us-west-2 took over from us-east-1',
    sentences: [
      'The primary cache in us-east-1 started failing its health checks at 12:00:08 UTC.',
      'The cache was unavailable for writes for about 46 s.',
      'About the last 11 s of writes to us-east-1 may be lost.',
      'The failover was automatic, as the policy allows.',
      'The run updated the DNS record after 45 s. DNS clients waited longer, until the change had propagated.',
    ],
  });
  expect(report.loss).toEqual({
    verdict: 'possible',
    from: 'us-east-1',
    boundMs: 11_000,
    recoveryPoint: '2026-11-23T11:59:57.000Z',
  });
  expect(report.simulated).toEqual([]);
});

test('without client measurements, times are counted from the first failed check, as in pages', () => {
  const { origin } = jsonOf();
  expect(origin).toEqual({ at: '2026-11-23T12:00:08.000Z', what: 'the first failed health check' });
});

test('the wait in a switchover ends at publication, even though the run continued until the roles were reported', () => {
  const check = { ...state.check, isAhead: true };
  const switched = { ...state, run: { ...state.run, mode: 'switchover' }, check, branches: [{}, {}, check] };
  const { waits } = jsonOf({ run: { ...run, state: switched, output: { ...outcome, rtoMs: 11_000 } } });
  const [from, until] = [31, 42].map((seconds) => new Date(at(seconds)).toISOString());
  expect(waits).toEqual([{ who: 'Clients', by: 'run', from, until }]);
});

test("client measurements replace the run's estimates", () => {
  const { verdict, figures, simulated } = jsonOf({ observed, endpoint: 'http://127.0.0.1:4566' });
  expect(verdict.sentences).toEqual([
    'The drill failed 1 check.',
    'The primary cache in us-east-1 started failing its health checks at 12:00:08 UTC.',
    'Clients could not write for up to 46 s.',
    'With recommended settings, clients lost 1 acknowledged write. With default settings, clients lost 7 acknowledged writes.',
    'The failover was automatic, as the policy allows.',
  ]);
  expect(figures.map(({ value }) => value)).toEqual(['46 s', '1', '32 s']);
  expect(figures[1]?.besides).toEqual({ value: '7', note: 'of 9, with default client settings' });
  expect(verdict.mark).toBe('bad');
  expect(simulated[0]).toContain('http://127.0.0.1:4566');
});

test('the report shows what each Region published before and after, and when it changed', () => {
  const [east, west, record] = jsonOf().published;
  expect(east).toMatchObject({ where: 'us-east-1', at: '2026-11-23T12:01:00.000Z' });
  expect(west?.before?.about).toBe('us-east-1, epoch 1');
  expect(west?.after?.about).toBe('us-west-2, epoch 2');
  expect(record?.before).toBeUndefined();
  expect(record?.after?.endpoint).toMatch(/usw2/);
});

test('each piece of evidence is marked as supporting the promotion or as unknown', () => {
  const { decision } = jsonOf();
  expect(decision?.evidence.map(({ weight }) => weight)).toEqual(['for', 'for', 'for', 'for', 'unknown', 'for', 'for']);
});

const objections = [{ guard: 'NotPersistent', reason: 'bad for 12 s of 20 s' }];
const early = {
  ...state.assessment,
  decision: { action: 'wait', reason: 'NotPersistent: bad for 12 s of 20 s', objections, waived: [] },
  evidence: { ...state.assessment.evidence, readAt: at(20) },
};

test('the report shows the check right before the call, not the earlier one that waited', () => {
  const { decision, evidence } = state.assessment;
  const promotion = { ...state.promotion, lastCheck: { decision, evidence } };
  const report = jsonOf({ run: { ...run, state: { ...state, assessment: early, promotion } } });
  expect(report.decision).toMatchObject({ at: '2026-11-23T12:00:30.000Z', objections: [] });
  expect(report.decision?.evidence.map(({ weight }) => weight)).not.toContain('against');
});

test('an approval that only replaced an unconfigured confirmation is described as such', () => {
  const { evidence } = state.assessment;
  const confirmations = evidence.confirmations.filter(({ by }) => by === 'primaryApi');
  const objection = { guard: 'TooFewConfirmations', reason: 'the outage has 1 of 2 confirmations' };
  const decision = {
    action: 'ask',
    code: objection.guard,
    reason: objection.reason,
    objections: [objection],
    waived: [],
  };
  const reasonIf = (isUnconfirmable: true | undefined) => {
    const assessment = { ...state.assessment, decision, evidence: { ...evidence, confirmations, isUnconfirmable } };
    return jsonOf({ run: { ...run, state: { ...state, assessment } } }).decision?.reason;
  };
  expect(reasonIf(true)).toContain('No other confirmation is configured, so the approval took its place.');
  expect(reasonIf(undefined)).toContain('The blockers are listed below. The promotion was approved.');
});

test('if the check before the call was not recorded, the report says so', () => {
  const { decision } = jsonOf({ run: { ...run, state: { ...state, assessment: early } } });
  expect(decision).toMatchObject({ reason: expect.stringContaining('was not recorded'), objections: [] });
});

test('if the check before the call blocked the run, the evidence for a promotion is not shown', () => {
  const output = { ...outcome, outcome: 'held', heldBy: 'PlanChanged', reason: 'data arrives again' };
  expect(jsonOf({ run: { ...run, output } }).decision).toMatchObject({ reason: 'Data arrives again.', evidence: [] });
});

const timedOut = { Error: 'TimeoutError', Cause: JSON.stringify({ errorMessage: '@smithy/node-http-handler - x' }) };
const withDns = (dns: unknown, error?: typeof timedOut, dnsTarget?: string) =>
  buildReport(
    aSource({
      dnsTarget,
      run: {
        ...run,
        state: { ...state, publication: [state.publication[0], dns] },
        steps: run.steps.map((step) => (step.name === 'UpdateDns' ? { ...step, error } : step)),
      },
    }),
  );

test('a failed DNS update is a failed step, and DNS clients are reported separately', () => {
  const { json, html } = withDns({ failed: timedOut }, timedOut);
  expect(json.happenings.filter(({ what }) => what.includes('DNS'))).toMatchObject([
    { what: 'The run cannot update the DNS record', detail: 'The request timed out.', isFailed: true },
  ]);
  expect(json.verdict.sentences).toContain(
    'The cache was unavailable for writes for about 46 s. DNS clients waited longer.',
  );
  expect(html).not.toContain('smithy');
});

test.each([
  [endpointOf(west), /now points to us-west-2/, 'changed after this run'],
  [endpointOf(east), /still had the old address/, 'the request timed out'],
  [undefined, /still had the old address/, 'the request timed out'],
])('if the run did not update the DNS record and it now points to %s, the report says %s', (target, words, about) => {
  const { verdict, published } = withDns({ failed: timedOut }, timedOut, target).json;
  expect(verdict.sentences.at(-1)).toMatch(words);
  expect(published.at(-1)?.after?.about).toBe(about);
});

test('if the run raised the takeover flag, the report shows when, and what its clients still had to wait for', () => {
  const raised = {
    Error: 'DnsFailed',
    Cause: JSON.stringify({ errorMessage: '[FlagRaised] Route 53 did not respond' }),
  };
  expect(withDns({ failed: raised }, raised).json.verdict.sentences.slice(-2)).toEqual([
    expect.stringContaining('Instead, it raised the takeover flag after 45 s'),
    expect.stringContaining('then had to wait for the Route 53 health check'),
  ]);
});

test('without a DNS record, there is no DNS step', () => {
  expect(withDns({ outcome: 'not-configured' }).html).not.toContain('DNS record');
});

test('the step in which a run was stopped is not listed as done', () => {
  const steps = [{ name: 'PublishParameters', from: at(42) }];
  const report = jsonOf({ run: { ...run, status: 'ABORTED', output: undefined, steps } });
  expect(report.verdict.headline).toBe('The run was stopped');
  expect(report.happenings.filter(({ isFailed }) => isFailed)).toHaveLength(1);
});

test("a step shows its own branch's error, unless a retry succeeded", () => {
  const error = { error: 'Oops', cause: 'why' };
  const steps = extractSteps(
    (
      [
        ['TaskStateEntered', 0, { stateEnteredEventDetails: { name: 'A' } }],
        ['TaskStateEntered', 0, { stateEnteredEventDetails: { name: 'B' } }],
        ['LambdaFunctionFailed', 1, { lambdaFunctionFailedEventDetails: error }],
        ['LambdaFunctionSucceeded', 3, {}],
        ['LambdaFunctionFailed', 2, { lambdaFunctionFailedEventDetails: error }],
        ['TaskStateExited', 4, { stateExitedEventDetails: { name: 'A' } }],
        ['TaskStateExited', 5, { stateExitedEventDetails: { name: 'B' } }],
      ] as const
    ).map(([type, previousEventId, details], index) => {
      return { id: index + 1, timestamp: new Date(index), type, previousEventId, ...details };
    }),
  );
  expect(steps.map((step) => step.error)).toEqual([undefined, { Error: 'Oops', Cause: 'why' }]);
});

test("another run's alarm and promotion are excluded from the timeline", () => {
  const alarms = [-300, -200].map((seconds, index) => ({
    name: 'earlier',
    region: west,
    at: at(seconds),
    to: index === 0 ? 'ALARM' : 'OK',
  }));
  const held = { ...run, name: 'two', steps: [], state: {}, output: { ...outcome, outcome: 'held', rtoMs: undefined } };
  expect(jsonOf({ run: held, otherRuns: [run], alarms }).happenings).toEqual([]);
});

test.each([
  [
    'AccessDenied',
    'User: arn:… is not authorized to perform: ssm:PutParameter',
    'AWS denied the permission ssm:PutParameter',
  ],
  ['AccessDeniedException', 'raw', 'AWS denied the call'],
  ['ThrottlingException', 'raw', 'AWS throttled the call'],
  ['InvalidParameterValueException', 'raw', 'AWS rejected the call (InvalidParameterValueException)'],
  ['Runtime.ExitError', 'raw', 'the error was Runtime.ExitError'],
])('the error %s is explained in plain words', (name, message, expected) => {
  expect(describeRunError({ Error: name, Cause: message })).toBe(expected);
  expect(describeReadError(Object.assign(new Error(message), { name }))).toBe(expected);
});

test.each([
  ['held', 'This run changed nothing: a safety check stopped it'],
  ['planned', 'Dry run: nothing was changed'],
  ['adopted', 'us-west-2 was already the primary, and its endpoint is published'],
])('the report of a run with the outcome %s does not mention lost writes', (word, headline) => {
  const report = jsonOf({ run: { ...run, output: { ...outcome, outcome: word } } });
  expect(report).toMatchObject({ verdict: { headline }, figures: [], loss: { verdict: 'nothing-moved' } });
});

test('the report of a failed run shows the error and the last step', () => {
  const error = { Error: 'VerificationFailed', Cause: JSON.stringify({ errorMessage: 'no shard accepted a write' }) };
  const failed = { ...run, status: 'FAILED', output: undefined, state: { ...state, error } };
  expect(jsonOf({ run: failed }).loss).toMatchObject({ verdict: 'possible', from: 'us-east-1' });
  expect(jsonOf({ run: failed }).verdict).toEqual({
    mark: 'bad',
    headline: 'The run failed: VerificationFailed',
    sentences: [
      expect.stringContaining('started failing'),
      'No shard accepted a write.',
      'By then, us-west-2 was the primary and was accepting writes.',
    ],
  });
});

test('data from an unknown version is omitted, and the rest is reported', () => {
  const foreign = { ...state, assessment: { ...state.assessment, evidence: { more: 'than we know' } } };
  const report = jsonOf({ run: { ...run, state: foreign } });
  expect(report.decision).toBeUndefined();
  expect(report.verdict.headline).toBe('us-west-2 took over from us-east-1');
});

test('for a run from the previous release, the report only has the outcome from the journal', () => {
  const kept = { run: 'one', region: west, workflow: 'failover', endedAt: at(45), outcome: 'lossy' } as const;
  const report = jsonOf({
    run: toRunRecordFromJournal({ ...kept, reason: '', isSignificant: true, rawRecord: outcome }),
  });
  expect(report).toMatchObject({
    verdict: {
      headline: 'us-west-2 took over',
      sentences: ['The cache was unavailable for writes for about 46 s.', expect.stringContaining('the old primary')],
    },
    people: [],
  });
  expect(report.decision).toBeUndefined();
});

test.each([
  [
    { separation: { epoch: state.promotion.epoch, calledAt: state.promotion.calledAt, approvedBy: 'ann' } },
    /separation of us-west-2/,
  ],
  [
    { promotionError: { Error: 'PromotionRefused', Cause: 'not now' } },
    /^Its call to ElastiCache had failed: not now\.$/,
  ],
])('the report of a failed run shows the call that did not succeed: %j', (more, expected) => {
  const { promotion: _, check: __, ...rest } = state;
  const failed = {
    ...run,
    status: 'FAILED',
    output: undefined,
    state: { ...rest, ...more, error: { Error: 'TimedOut' } },
  };
  expect(jsonOf({ run: failed }).verdict.sentences.at(-1)).toMatch(expected);
});

test('the report shows who approved what', () => {
  const answer = {
    action: 'promote',
    datastore: 'sessions',
    target: west,
    epoch: 2,
    waives: [],
    lossBoundMs: 'unknown',
  };
  const approval = { ...answer, approvedBy: 'bob', reason: 'we lost it' };
  const report = jsonOf({ run: { ...run, state: { ...state, approval } } });
  expect(report.people).toContainEqual({ who: 'bob', did: 'approved the promotion (name not verified): we lost it' });
});

test('for a loss of unknown size, the report shows the time from which writes may be lost', () => {
  const loss = { verdict: 'possible', from: 'us-east-1', recoveryPoint: '2026-11-23T08:05:07.000Z' } as const;
  expect(describeLoss(loss)).toMatch(/writes to us-east-1 since 08:05:07.* may be lost/);
});

test('the loss is rounded up, as in pages', () => {
  const { verdict, figures } = jsonOf({ run: { ...run, output: { ...outcome, rpoBoundMs: 16_200 } } });
  expect(verdict.sentences).toContain('About the last 17 s of writes to us-east-1 may be lost.');
  expect(figures.map(({ value }) => value)).toContain('about 17 s');
});
