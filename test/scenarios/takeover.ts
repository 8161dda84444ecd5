import assert from 'node:assert/strict';
import { names } from '../../functions/contract/names.ts';
import type { Scenario, Stage } from '../stage/stage.ts';
import {
  afterStep,
  losePrimary,
  minute,
  runningIn,
  second,
  untilPaged,
  untilPublished,
  untilSettled,
} from './moves.ts';

const [home, refuge, third] = ['us-east-1', 'us-west-2', 'eu-central-1'];
const [name, record] = ['sessions-ha.example.internal', 'sessions.example.internal'];

const stranded = (each: string): string =>
  `Clients that use ${each} cannot reach the primary: DNS points to another host.`;
const bothStranded = `${stranded(name)} ${stranded(record)}`;

/** The sandbox's health check delay, plus five seconds for the first failure of the change. */
const followsWithin = 35 * second;

const untilNameResolvesTo = ({ until, flag, see }: Stage, region: string, within: number): Promise<void> =>
  until(`the name leads to ${region}`, () => flag.leadsTo() === see.host(region), { within });

interface Row {
  readonly record: string;
  readonly isRaised: boolean;
  readonly name: string;
}

/** Throws unless the world matches the row, now and for the given duration. */
const holds = async (stage: Stage, row: Row, ms = 0): Promise<void> => {
  const { see, flag } = stage;
  const wanted = { ...row, record: see.host(row.record), name: see.host(row.name) };
  for (let left = ms; left >= 0; left -= 5 * second) {
    assert.deepEqual({ record: see.record(), isRaised: flag.isRaised(), name: flag.leadsTo() }, wanted);
    if (left > 0) await stage.advance(5 * second);
  }
};
const calm = (region: string): Row => ({ record: region, isRaised: false, name: region });
const takenOver: Row = { record: home, isRaised: true, name: refuge };

/** us-east-1 goes down with the Route 53 control plane, and the name moves to the takeover Region. */
const takeOver = async (stage: Stage): Promise<void> => {
  stage.network.route53('down');
  losePrimary(stage);
  await untilPublished(stage);
  await untilNameResolvesTo(stage, refuge, followsWithin);
};

const switchOverTo = async (stage: Stage, region: string): Promise<void> => {
  await untilSettled(stage);
  await stage.people.start(region, { mode: 'switchover' });
  await untilPublished(stage, region);
};

const s3 = { service: 's3', region: refuge, callers: 'functions' } as const;

/** The rows of the table in docs/takeover.md, and the failures of S3. */
const rows: readonly Scenario[] = [
  {
    name: 'takeover-refuge-lost-in-calm',
    about:
      'The takeover Region, including its S3, goes down while the primary is healthy: the name keeps pointing to the primary.',
    play: async (stage) => {
      stage.network.blackout(refuge);
      await holds(stage, calm(home), minute);
    },
    expect: { promotions: 0, primary: home },
  },
  {
    name: 'takeover-not-needed',
    about:
      'The control plane stays up during an outage: the name follows the DNS record, and the takeover flag is not raised.',
    play: async (stage) => {
      stage.network.route53('up');
      losePrimary(stage);
      await untilPublished(stage);
      await untilNameResolvesTo(stage, refuge, 15 * second);
      await holds(stage, calm(refuge), 3 * minute);
    },
    expect: {
      promotions: 1,
      primary: refuge,
      pages: [name, record].map(
        (each) => `Clients that use ${each} will pick up the new endpoint in about a minute plus the DNS TTL.`,
      ),
    },
  },
  {
    name: 'takeover-until-the-control-plane-is-back',
    about:
      'The name moves to the takeover Region without the control plane, and stays there when the old primary recovers and when Reconcile stops. The flag is deleted six minutes after the DNS record is updated.',
    play: async (stage) => {
      await takeOver(stage);
      stage.network.heal(home);
      await holds(stage, takenOver, 2 * minute);
      stage.functions.setSchedule(refuge, 'Reconcile', false);
      await holds(stage, takenOver, minute);
      stage.functions.setSchedule(refuge, 'Reconcile', true);
      stage.network.route53('up');
      await stage.until('the record follows', () => stage.see.record() === stage.see.host(refuge), {
        within: 3 * minute,
      });
      await holds(stage, { ...takenOver, record: refuge }, 5 * minute);
      await stage.until('the flag is gone', () => !stage.flag.isRaised(), { within: 3 * minute });
      await holds(stage, calm(refuge), minute);
    },
    expect: {
      promotions: 1,
      primary: refuge,
      pages: [
        `The cache accepts writes: ${refuge} is the primary, and a test write succeeded. Clients that use ${name} will pick up the new endpoint in about a minute plus the DNS TTL. Clients that use ${record} cannot reach the primary`,
        `If any client still uses ${record}, point it to ${name}.`,
        // Once the name has moved, line 1 excludes only the clients that use the DNS record.
        `The cache accepts writes: a test write succeeded on every shard in ${refuge}. ${stranded(record)}\n`,
      ],
    },
  },
  {
    name: 'takeover-and-failback-without-the-control-plane',
    about: 'The primary moves home while the control plane is still down: the flag is deleted, and the name follows.',
    play: async (stage) => {
      await takeOver(stage);
      stage.network.heal(home);
      await stage.advance(2 * minute);
      await switchOverTo(stage, home);
      // The takeover Region deletes its flag only when the API reports the roles, 50 s after the home Region was
      // published.
      await untilNameResolvesTo(stage, home, 2 * minute);
      await holds(stage, calm(home), minute);
    },
    expect: {
      promotions: 2,
      primary: home,
      pages: [
        `The cache accepts writes: ${home} is the primary, and a test write succeeded. Clients that use ${name} cannot reach the primary: the takeover flag still points them to the takeover Region.\n`,
      ],
    },
  },
  {
    name: 'takeover-by-no-stale-refuge',
    about:
      'The takeover Region goes down while it is the primary, and recovers with a stale view while the control plane is down: it does not raise the flag.',
    play: async (stage) => {
      await switchOverTo(stage, refuge);
      await untilSettled(stage);
      stage.network.blackout(refuge);
      await untilPublished(stage, home);
      await untilNameResolvesTo(stage, home, minute);
      stage.network.route53('down');
      stage.network.heal(refuge);
      stage.network.cut(refuge, home);
      await holds(stage, calm(home), 3 * minute);
    },
    expect: { promotions: 2, primary: home },
  },
  {
    name: 'takeover-after-a-stopped-run',
    about:
      'The run is stopped before UpdateDns: Reconcile raises the flag in the pass that publishes the takeover Region.',
    play: async (stage) => {
      afterStep(stage, { step: 'PromoteRegion' }, () => stage.people.stop(runningIn(stage)));
      await takeOver(stage);
      await untilPaged(stage, `Clients that use ${record} cannot reach the primary`, 3 * minute);
    },
    expect: { promotions: 1, primary: refuge },
  },
  {
    name: 'takeover-of-a-change-that-never-resolves',
    about: 'Route 53 accepts the change and never applies it: Reconcile raises the flag after two minutes.',
    play: async (stage) => {
      stage.flag.stallChanges();
      stage.network.route53('up');
      losePrimary(stage);
      await untilPublished(stage);
      await holds(stage, calm(home), 115 * second);
      await untilNameResolvesTo(stage, refuge, 2.5 * minute);
    },
    expect: { promotions: 1, primary: refuge, converges: false },
  },
  {
    name: 'takeover-by-a-separated-refuge',
    about: 'An operator separates and publishes the takeover Region while the control plane is down: the name follows.',
    play: async (stage) => {
      stage.network.route53('down');
      await stage.people.setAutomationSwitch(refuge, 'approve');
      losePrimary(stage);
      await stage.people.disassociate(refuge);
      await stage.until('the refuge takes writes', () => stage.see.acceptsWrites(refuge), { within: 10 * minute });
      const byHand = {
        datastore: stage.datastore,
        epoch: { counter: 9, region: refuge },
        primaryRegion: refuge,
        primary: stage.see.host(refuge),
        port: 6379,
        tls: false,
        separated: true,
        byHand: true,
      };
      await stage.people.putParameter(refuge, names.endpointParameter(stage.datastore), JSON.stringify(byHand));
      await untilNameResolvesTo(stage, refuge, 4 * minute);
      stage.network.heal(home);
      await holds(stage, takenOver, 2 * minute);
    },
    expect: { promotions: 0, converges: false },
  },
  {
    name: 'takeover-with-a-wrong-endpoint',
    about:
      "The configured endpoint is not the takeover Region's: this is paged in advance, and the flag is not raised.",
    takeover: { endpoint: 'typo.sbx001.ng.0001.usw2.cache.amazonaws.com' },
    play: async (stage) => {
      await untilPaged(stage, 'TakeoverEndpointWrong', 3 * minute);
      losePrimary(stage);
      await untilPublished(stage);
      await holds(stage, calm(home), 3 * minute);
    },
    expect: { promotions: 1, pages: [bothStranded, 'was not raised'] },
  },
  {
    name: 'takeover-by-a-third-region',
    about: 'A Region other than the takeover Region becomes the primary: the name follows the DNS record.',
    shape: 'three',
    play: async (stage) => {
      await switchOverTo(stage, third);
      await untilNameResolvesTo(stage, third, minute);
      await holds(stage, calm(third), minute);
    },
    expect: { promotions: 1, primary: third },
  },
  {
    name: 'takeover-flag-raised-in-calm',
    about:
      'Someone raises the flag while everything is healthy: it is deleted. While the automation switch prevents that, the primary Region pages the command.',
    play: async (stage) => {
      await stage.flag.raise();
      await stage.until('the flag is gone', () => !stage.flag.isRaised(), { within: 2 * minute });
      await stage.people.setAutomationSwitch(refuge, 'off');
      await stage.flag.raise();
      await untilPaged(stage, `aws s3api delete-object --region ${refuge} --bucket failover-flags-`, 6 * minute);
      await stage.flag.remove();
      await untilPaged(stage, 'NameLeadsElsewhere resolved', 6 * minute);
      await stage.people.setAutomationSwitch(refuge, undefined);
    },
    expect: { promotions: 0, primary: home, pages: ['the takeover flag still points them to the takeover Region'] },
  },
  {
    name: 'takeover-while-s3-hangs',
    about:
      'S3 does not respond to any function: the failover is not delayed, a page is sent, and the takeover flag is raised later.',
    play: async (stage) => {
      const heal = stage.faults.add(s3, { kind: 'timeout-before' });
      losePrimary(stage);
      await untilPaged(stage, `aws s3api put-object --region ${refuge} --bucket failover-flags-`, 8 * minute);
      heal();
      await untilNameResolvesTo(stage, refuge, 3 * minute);
    },
    expect: { promotions: 1, movedWithin: 3 * minute, pages: [bothStranded] },
  },
  {
    name: 'takeover-flag-unseen',
    about:
      'The health checkers cannot read the flag: the canary detects this before any outage, and a failover reports it within minutes.',
    play: async (stage) => {
      const show = stage.flag.hide();
      // The hourly check may have passed just before.
      await untilPaged(stage, 'FlagUnseen', 80 * minute);
      losePrimary(stage);
      await untilPaged(stage, 'the flag is raised, but Route 53 is not acting on it', 8 * minute);
      show();
      await untilNameResolvesTo(stage, refuge, followsWithin);
    },
    expect: { promotions: 1, primary: refuge },
  },
];

export const takeovers: readonly Scenario[] = rows.map((row) => ({ takeover: true, ...row }));
