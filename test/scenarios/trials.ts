import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TrialResults } from '../../cli/operate/trial/answers.ts';
import { openGdf } from '../stage/actors/gdf.ts';
import type { Scenario, Stage } from '../stage/stage.ts';
import { minute, second } from './moves.ts';

interface Expected extends Pick<Scenario, 'shape' | 'gameDays'> {
  readonly arrange: (stage: Stage) => unknown;
  readonly status: 0 | 1;
  /** Times may be off by a poll. */
  readonly answers: Partial<TrialResults>;
  readonly says?: RegExp;
}

const brisk = { promotionWritable: 5 * second, promotionVisible: 8 * second, promotionSettled: 0 };

const trial = (name: string, about: string, { arrange, status, answers, says, ...world }: Expected): Scenario => ({
  name: `trial-${name}`,
  about: `gdf trial ${about}`,
  shape: 'game-days',
  ...world,
  play: async (stage) => {
    Object.assign(stage.elasticache.delays, brisk);
    await arrange(stage);
    const folder = mkdtempSync(join(tmpdir(), 'trial-'));
    const file = join(folder, 'trial.json');
    const gdf = openGdf(stage);
    try {
      const ran = await gdf.run(`gdf trial sessions --to ${file}`);
      const text = readFileSync(file, 'utf8');
      const wrong = [
        ...Object.entries(answers).flatMap(([key, expected]) => {
          const got = JSON.parse(text).answers[key];
          const isRight =
            typeof expected === 'number' ? got !== null && Math.abs(got - expected) <= 6 : got === expected;
          return isRight ? [] : `${key} is ${got}, expected ${expected}`;
        }),
        ...(JSON.parse(text).gameDay !== 'passed' && /4 of 4/.test(ran.text)
          ? ['it went on after a failed game day']
          : []),
        ...(ran.status === status ? [] : [`the exit status is ${ran.status}`]),
        ...(/not observed/.test(ran.result) && (says?.test(ran.text) ?? true) ? [] : ['the output lacks something']),
        ...(/sessions|ada|us-(east|west)|\d{12}|amazonaws/.test(text) ? ['the file names something'] : []),
      ];
      if (wrong.length > 0) throw new Error(`${wrong.join('; ')}\n${ran.text}`);
    } finally {
      await gdf.close();
      rmSync(folder, { recursive: true });
    }
    await stage.advance(minute);
  },
});

const usual = { pauseIsProven: true, pausedNodeStays: true, oldNodesGoOn: true, secondaryRole: 'replica' } as const;

/** For each sandbox setting that models an unknown, the trial reports the value of that setting. */
export const trials: readonly Scenario[] = [
  trial('as-assumed', 'passes with the configuration of gdf init, and measures the delays of the account.', {
    shape: 'default',
    gameDays: true,
    arrange: ({ elasticache }) => {
      const delays = { promotionWritable: 20, promotionVisible: 45, promotionSettled: 70, viewConvergence: 15 };
      for (const [name, seconds] of Object.entries(delays))
        Object.assign(elasticache.delays, { [name]: seconds * second });
    },
    status: 0,
    answers: {
      ...{ ...usual, promotionGranted: 'both ways', pauseStopsReplication: true, stoppedOffsetIsStill: true },
      ...{ writableSeconds: 20, rolesShownSeconds: 45, modifyingSeconds: 70, otherRegionSeconds: 15 },
      clusterSecondaryReads: null,
      longPausedNodeStays: null,
    },
    says: /Acknowledged the failover as ada.*This page requires no action.*writes are accepted +2\d s +40 s +differs/s,
  }),
  trial(
    'in-cluster-mode',
    'has automation ask people, although it is auto, and shows that a secondary answers reads.',
    {
      shape: 'shards',
      gameDays: true,
      arrange: () => {},
      status: 0,
      answers: { clusterSecondaryReads: true },
      says: /is set to approve for this outage.*Approved as ada/s,
    },
  ),
  trial('long-pause', 'holds its approval back until writes have been paused for ten minutes.', {
    shape: 'default',
    gameDays: 'long',
    arrange: () => {},
    status: 0,
    answers: { ...usual, longPausedNodeStays: true },
    says: /an outage of 600 to 720 s.*This outage lasts ten minutes.*Approved as ada/s,
  }),
  trial('replication-goes-on', 'reports that a pause does not stop replication.', {
    arrange: ({ caches }) => Object.assign(caches.behaviour, { pausedSecondary: 'goes-on' }),
    status: 1,
    answers: { ...usual, pauseStopsReplication: false, stoppedOffsetIsStill: null },
  }),
  trial('secondary-adds-timestamps', 'reports an offset that moves by itself.', {
    arrange: ({ caches }) => Object.assign(caches.behaviour, { secondaryAddsTimestamps: true }),
    status: 1,
    answers: { pauseStopsReplication: true, stoppedOffsetIsStill: false },
    says: /could not be simulated.*The trial did not pass/s,
  }),
  trial('secondary-says-master', 'reports the role, and pauses no secondary.', {
    arrange: ({ caches, advance }) => {
      caches.behaviour.secondarySaysMaster = true;
      return advance(minute);
    },
    status: 1,
    answers: { secondaryRole: 'master', pauseStopsReplication: null },
  }),
  trial('paused-node-replaced', 'reports that ElastiCache replaces a paused node.', {
    arrange: ({ elasticache }) => {
      elasticache.behaviour.healthChecks = 'write';
      Object.assign(elasticache.delays, { promotionWritable: 40 * second, promotionVisible: 45 * second });
    },
    status: 1,
    answers: { pausedNodeStays: false, pauseIsProven: null, oldNodesGoOn: null },
  }),
  trial('promotion-denied', 'reports that IAM denies the promotion, and nothing else.', {
    arrange: ({ withdraw }) =>
      withdraw({ region: 'us-west-2', function: 'SwitchOver' }, (each) => /FailoverGlobal/.test(JSON.stringify(each))),
    status: 1,
    answers: { promotionGranted: 'no', pauseIsProven: null, secondaryRole: null, writableSeconds: null },
  }),
  {
    name: 'trial-that-sees-nothing',
    about: "gdf trial keeps an earlier trial's file if it ends without any results.",
    shape: 'game-days',
    play: async (stage) => {
      const folder = mkdtempSync(join(tmpdir(), 'trial-'));
      const file = join(folder, 'trial.json');
      writeFileSync(file, 'earlier');
      const gdf = openGdf(stage);
      try {
        await gdf.run('gdf pause sessions --reason maintenance');
        const { status, text } = await gdf.run(`gdf trial sessions --to ${file}`);
        const isKept = readFileSync(file, 'utf8') === 'earlier';
        if (status !== 1 || !isKept || !/was not changed/.test(text)) throw new Error(`kept: ${isKept}\n${text}`);
      } finally {
        await gdf.close();
        rmSync(folder, { recursive: true });
      }
      await stage.advance(minute);
    },
  },
];
