import { isDeadMansSwitch } from '../test/explore/pager.ts';
import { type Scenario, type Stage, simulateRun } from '../test/simulation.ts';
import { asInitWrites, failoverAndBack, flapping, lag, maintenance, wakesIn } from '../test/stage/nights.ts';
import { printTable } from './table.ts';

const seeds = [1, 2, 3];

const nights: readonly Omit<Scenario, 'name'>[] = [
  { about: "a node's failover of 35 s, and a resync of 60 s", play: maintenance },
  { about: 'a failover and the failback', play: failoverAndBack('up') },
  { about: 'the same while Route 53 cannot change the record', play: failoverAndBack('shares-fate') },
  {
    about: 'no writes for half of ten minutes, in gaps of 30 s; with gameDays',
    play: flapping('cache', 30),
    gameDays: true,
  },
  { about: 'replication stays behind lossLimit for 15 minutes', play: lag },
];

/** Counts the incidents that a pager opens in some ordinary nights. */
export const wakes = async (): Promise<void> => {
  const rows = [];
  for (const night of nights)
    rows.push({
      what: night.about,
      false: await wakesOf(night),
      true: await wakesOf({ ...night, wakeOnCompositeAlarms: undefined }),
    });
  printTable('Wakes, by the setting wakeOnCompositeAlarms', rows, [
    `${seeds.length} simulated runs each, with a pager, and otherwise as gdf init writes it.`,
  ]);
};

/** Each result that some seed had. */
const wakesOf = async (night: Omit<Scenario, 'name'>): Promise<string> => {
  const results = new Set<string>();
  const play = async (stage: Stage): Promise<void> => {
    await stage.advance(Math.floor(stage.random() * 60_000));
    const all = await wakesIn(stage, night.play);
    const switches = all.filter(isDeadMansSwitch).map(() => 'probe-ran');
    results.add([all.length - switches.length, ...switches].join(' + '));
  };
  for (const seed of seeds) {
    const scenario = { name: 'wakes', ...asInitWrites, ...night, play };
    const { failure } = await simulateRun({ seed, scenario, patienceMs: 0 });
    if (failure) throw new Error(`${night.about}, seed ${seed}: ${failure.message}`);
  }
  return [...results].toSorted().join(' or ');
};
