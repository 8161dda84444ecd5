import { setTimeout as wait } from 'node:timers/promises';
import { issueCertificate } from '../../sandbox/redis/certificates.ts';
import { rules, startupRules } from '../../test/clients/multi-db/rules.ts';
import { Stage } from '../../test/clients/multi-db/stage.ts';
import { largest, printTable } from '../table.ts';
import { writeHosts } from './datastore.ts';
import type { Client } from './libraries.ts';
import { root } from './toolchain.ts';

const moves = 10;

/**
 * Moves the key between two members that both accept writes. Returns the highest number of writes that the old primary
 * acknowledged after any one move.
 */
const measureWorstLoss = async (stage: Stage): Promise<number> => {
  let [from, to] = [stage.east, stage.west];
  await stage.announce('1 us-east-1');
  const writer = stage.start();
  await stage.writesTo(from, writer);
  const lost: number[] = [];
  for (let counter = 2; lost.length < moves; counter += 1) {
    // Avoid moving in lockstep with the client's checks.
    await wait(500 * Math.random());
    await stage.announce(`${counter} ${to === stage.east ? 'us-east-1' : 'us-west-2'}`, [to]);
    const changedAt = Date.now();
    await stage.writesTo(to, writer);
    const executed = new Set(await stage.executedBy(from, writer));
    lost.push(writer.acknowledged(changedAt).filter(({ key }) => executed.has(key)).length);
    [from, to] = [to, from];
  }
  return largest(lost);
};

/** Tests each program against each rule, on dedicated servers. */
export const runFaultCases = async (programs: readonly Client[]): Promise<void> => {
  const hostsFile = writeHosts('localhost');
  const certificate = issueCertificate(['localhost'], `${root}/.sandbox/clients`);
  const failures: string[] = [];
  const buildRow = async (title: string, act: (stage: Stage) => Promise<string>) => {
    const cells = programs.map(async ({ library, command }) => {
      const result = Stage.play({ command: command(hostsFile), certificate, patienceMs: 30_000 }, act);
      const cell = await result.catch((error: Error) => {
        failures.push(`${library}, "${title}": ${error.message.split('\n')[0]}`);
        return 'NO';
      });
      return [library, cell];
    });
    return { '': title, ...Object.fromEntries(await Promise.all(cells)) };
  };
  const rows = [];
  for (const [title, rule] of Object.entries({ ...startupRules, ...rules }))
    rows.push(await buildRow(title, (stage) => rule(stage).then(() => 'yes')));
  const title = `writes lost if the old primary stays reachable, worst of ${moves} moves`;
  rows.push(await buildRow(title, (stage) => measureWorstLoss(stage).then(String)));
  printTable('The programs under faults', rows, [
    'In these tests, the benchmark sets the key on two servers that both accept writes. Each row also checks that no command ran twice.',
    ...failures,
  ]);
  if (failures.length > 0) process.exitCode = 1;
};
