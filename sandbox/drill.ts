import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { drillProgram } from '../cli/programs.ts';
import { terminal } from '../cli/terminal.ts';
import { realClock } from './clock.ts';
import { addressCard, cardLines } from './commands/address-card.ts';
import { hideWarningsOfNode, runProgram } from './commands/command-line.ts';
import { onSignals } from './commands/on-signals.ts';
import { announce } from './commands/running.ts';
import { type Flags, help, readFlags } from './drill/flags.ts';
import type { Setting } from './drill/restore/run.ts';
import { screenFor, silentScreen } from './drill/show.ts';
import { summaryOf } from './drill/summary.ts';
import type { World } from './world.ts';

const REPORT = 'drill-report.json';
const PAGE = 'drill-report.html';

/** The drills are imported lazily, so that --help and flag errors print immediately. */
const play = async (setting: Setting & { readonly flags: Flags }) => {
  if (setting.flags.restore) return (await import('./drill/restore/run.ts')).runRestoreDrill(setting);
  const drilled = await (await import('./drill/run.ts')).runDrill(setting);
  return { ...drilled, summary: summaryOf(drilled.report) };
};

hideWarningsOfNode();

await runProgram(drillProgram, async () => {
  const flags = readFlags(process.argv.slice(2));
  if (flags.help) {
    terminal.print(...help);
    return 0;
  }
  const played = await (await import('./commands/played-config.ts')).played(flags);
  const screen = flags.json ? silentScreen : screenFor(process.stdout);
  /** The cleanup steps for a signal. They run in reverse order. */
  const ending: (() => Promise<void>)[] = [];
  const off = onSignals(async () => {
    screen.close();
    for (const end of ending.reverse()) await end();
  });
  let world: World | undefined;
  const onWorld = (started: World): void => {
    world = started;
    ending.push(started.stop);
  };

  const { report, html, summary } = await play({ ...played, flags, screen, now: realClock.now, onWorld });
  const text = JSON.stringify(report, null, 2);
  writeFileSync(REPORT, `${text}\n`);
  if (html !== undefined) writeFileSync(PAGE, html);
  const page = html === undefined ? 'No run was started, so there is no HTML report.' : `Report: ${resolve(PAGE)}`;
  if (flags.json) console.log(text);
  else terminal.print(...summary, page);
  if (flags.keep && world) {
    ending.push(await announce(world));
    const print = flags.json ? terminal.say : terminal.print;
    print('', ...cardLines(addressCard(world)), '', 'The sandbox is still running. Press Ctrl-C to stop it.');
    return await new Promise<never>(() => {});
  }
  off();
  return report.held ? 0 : 1;
});
