import type { ServiceId } from '../../sandbox/aws/service.ts';
import type { Fault } from '../../sandbox/faults.ts';
import type { Scenario } from '../stage/stage.ts';
import {
  type AutomaticStep,
  automaticSteps,
  kebab,
  losePrimary,
  minute,
  untilPublished,
  untilPublishedWithApproval,
} from './moves.ts';

interface Call {
  readonly step: AutomaticStep;
  readonly service: ServiceId;
  readonly operation: string;
}

const claim: Call = { step: 'OpenIncident', service: 'dynamodb', operation: 'UpdateItem' };
const promote: Call = { step: 'PromoteRegion', service: 'elasticache', operation: 'FailoverGlobalReplicationGroup' };
const publish: Call = { step: 'PublishParameters', service: 'ssm', operation: 'PutParameter' };

const moments = {
  before: 'before it calls',
  after: 'after the effect of its call',
  recorded: 'once it has noted what its call came to',
} as const;

const kinds = { before: 'crash-before', after: 'crash-after', recorded: 'crash-after-record' } as const;

/** A step crashes at its mutating call. Its retry is a new invocation. */
const crash = (when: keyof typeof moments, { step, service, operation }: Call): Scenario => ({
  name: `crash-${when}-the-call-of-${kebab(step)}`,
  about: `${step} crashes ${moments[when]} (${operation}): the primary is promoted once, and published.`,
  play: async (stage) => {
    const fault: Fault = { kind: kinds[when] };
    stage.faults.add({ service, operation, function: step, callers: 'functions', times: 1 }, fault);
    losePrimary(stage);
    await untilPublished(stage);
    await stage.advance(2 * minute);
  },
  expect: { promotions: 1, primary: 'us-west-2' },
});

/** A step crashes at every call for four minutes. */
const crashForMinutes = (step: AutomaticStep): Scenario => ({
  name: `crash-of-${kebab(step)}-for-four-minutes`,
  about: `${step} crashes on every call for the first four minutes of an outage: the secondary is then promoted once and published.`,
  play: async (stage) => {
    const heal = stage.faults.add({ function: step, callers: 'functions' }, { kind: 'crash-before' });
    losePrimary(stage);
    await stage.advance(4 * minute);
    heal();
    await untilPublished(stage);
  },
  expect: { promotions: 1, primary: 'us-west-2' },
});

/** Function crashes at the most distinct points. `npm run faults` injects a crash at every call. */
export const crashes: readonly Scenario[] = [
  crash('after', claim),
  crash('before', promote),
  crash('after', promote),
  crash('recorded', promote),
  crash('after', publish),
  crashForMinutes('AssessHealth'),
  crashForMinutes('PublishParameters'),
  {
    name: 'crash-of-reconcile-in-a-loss',
    about:
      'Reconcile in the secondary Region crashes on every call: the alarm alone starts the run, and a page reports that Reconcile is failing.',
    play: async (stage) => {
      const site = { function: 'Reconcile', from: stage.preferred, callers: 'functions' } as const;
      stage.faults.add(site, { kind: 'crash-before' });
      losePrimary(stage);
      await untilPublished(stage);
      await stage.advance(5 * minute);
    },
    expect: { promotions: 1, primary: 'us-west-2', pages: ['failover-reconcile-failing'] },
  },
  {
    name: 'crash-of-probe-in-a-loss',
    about:
      'Probe crashes on one call in fifty while the primary Region is down: there is one promotion, which requires approval if the missed checks inflate the estimated loss.',
    play: async (stage) => {
      stage.faults.add({ function: 'Probe', chance: 0.02, callers: 'functions' }, { kind: 'crash-after' });
      losePrimary(stage);
      await untilPublishedWithApproval(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'deploy-in-the-middle',
    about:
      'A deployment replaces every function in the secondary Region during its run: each function restarts, and the secondary is promoted once.',
    play: async (stage) => {
      losePrimary(stage);
      await stage.until('a run is under way', () => stage.see.incident(stage.preferred).claim !== undefined, {
        within: 10 * minute,
      });
      for (let times = 0; times < 20; times += 1) {
        for (const name of [...automaticSteps, 'ReceiveAlarm', 'Reconcile', 'Probe', 'TouchCache'])
          stage.functions.kill(stage.preferred, name);
        await stage.advance(3_000);
      }
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
];
