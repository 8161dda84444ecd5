import { monitorEventLoopDelay } from 'node:perf_hooks';
import { onSignals } from '../sandbox/commands/on-signals.ts';
import { Cleanup } from '../sandbox/world/options.ts';
import { startDatastore } from './clients/datastore.ts';
import { runFaultCases } from './clients/fault-cases.ts';
import {
  type ClientPhase,
  type ClientResults,
  countClientLosses,
  countFailedWrites,
  getRecoveryMs,
} from './clients/judge.ts';
import { buildClients, type Client } from './clients/libraries.ts';
import { outageMs, runClientScenario, stalePrimaryMs } from './clients/scenario.ts';
import { printTable, type Row } from './table.ts';

/**
 * Runs the programs in docs/clients/multi-db on real servers, and compares each with its library's defaults. Runs in
 * real time.
 */
export const clients = async (rows?: readonly string[]): Promise<void> => {
  const cleanup = new Cleanup();
  const stopListening = onSignals(() => cleanup.run());
  try {
    const { clients: built, missing } = await buildClients(rows);
    for (const sentence of missing) console.log(`\n${sentence}`);
    if (built.length === 0) return;
    console.error(
      'bench clients: simulating an outage, a failover and a switchover in real time; this takes several minutes',
    );
    const datastore = await startDatastore(cleanup);
    const stalls = monitorEventLoopDelay();
    stalls.enable();
    const evidence = await runClientScenario(datastore, built);
    stalls.disable();
    await cleanup.run();
    printLosses(evidence, built);
    printWaits(evidence, built);
    printStall(stalls.max / 1e9);
    await runFaultCases(built.filter(({ kind }) => kind === 'program'));
  } finally {
    await cleanup.run();
    stopListening();
  }
};

/** All traffic passes through this process. If it stalls, clients time out even on a healthy member. */
const printStall = (seconds: number): void => {
  const advice =
    seconds < 0.5 ? '' : ' This distorts the results: run the benchmark on an idle machine, or with --rows.';
  console.log(`\nThe sandbox stalled for at most ${seconds.toFixed(1)} s.${advice}`);
};

const printLosses = (evidence: ClientResults, built: readonly Client[]): void => {
  const buildRow = (client: Client): Row => {
    const { acknowledged, lost, afterKey, duplicated } = countClientLosses(evidence, client);
    return {
      library: `${client.library} ${client.version}`,
      client: client.kind,
      acknowledged,
      lost,
      'after the key changed: running process': afterKey.running,
      'new processes': afterKey.fresh,
      'executed twice': duplicated,
    };
  };
  printTable('Acknowledged writes that were lost', built.map(buildRow), [
    `Sequence: an outage of ${outageMs / 1000} s, a failover, an old primary that recovers and is not demoted for ${stalePrimaryMs / 1000} s, a switchover, a deleted key,\nand an invalid key. One process runs throughout, and a new process starts in each phase. Each sends up to ten INCR\ncommands per second, with TLS and authentication. The defaults have timeouts of 1 s. The servers are real, and AWS is simulated.`,
  ]);
};

const printWaits = ({ running, phases }: ClientResults, built: readonly Client[]): void => {
  const buildRow = (client: Client): Row => {
    const old = running.get(client)?.written;
    const seconds = (act: ClientPhase, written = act.fresh.get(client)?.written): string => {
      const ms = getRecoveryMs(act, written);
      return ms === undefined ? `>${Math.floor((act.endedAt - act.recoveredAt) / 1000)}` : (ms / 1000).toFixed(1);
    };
    const both = (act: ClientPhase): string => `${seconds(act, old)} / ${seconds(act)}`;
    const damaged = (act: ClientPhase): string =>
      client.kind === 'program' ? `${countFailedWrites(act, old)} failed / ${seconds(act)}` : '';
    return {
      library: client.library,
      client: client.kind,
      outage: both(phases.outage),
      failover: both(phases.failover),
      switchover: both(phases.switchover),
      'deleted key': damaged(phases.deleted),
      'invalid key': damaged(phases.nonsense),
    };
  };
  printTable('Seconds until writes resume: running process / new process', built.map(buildRow), [
    'Measured from the end of the outage, or from when a member first has the new or repaired key. While the key\nis damaged, a running process keeps writing, so its failed writes are counted. A new process may still be starting at that point.',
  ]);
};
