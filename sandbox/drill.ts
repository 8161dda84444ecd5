import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { drillProgram } from '../cli/output/programs.ts';
import { terminal } from '../cli/output/terminal.ts';
import { realClock } from './clock.ts';
import { runProgram, suppressNodeWarnings } from './commands/command-line.ts';
import { formatConnectionInfo, getConnectionInfo } from './commands/connection-info.ts';
import { onSignals } from './commands/on-signals.ts';
import { registerSandbox } from './commands/registry.ts';
import { type Flags, help, readFlags } from './drill/flags.ts';
import { createScreen, silentScreen } from './drill/progress.ts';
import type { RestoreDrillOptions } from './drill/restore/run.ts';
import { formatDrillSummary } from './drill/summary.ts';
import type { World } from './world.ts';

const JSON_REPORT = 'drill-report.json';
const HTML_REPORT = 'drill-report.html';

/** The drills are imported lazily, so that --help and flag errors print immediately. */
const runSelectedDrill = async (options: RestoreDrillOptions & { readonly flags: Flags }) => {
  if (options.flags.restore) return (await import('./drill/restore/run.ts')).runRestoreDrill(options);
  const result = await (await import('./drill/run.ts')).runDrill(options);
  return { ...result, summary: formatDrillSummary(result.report) };
};

suppressNodeWarnings();

await runProgram(drillProgram, async () => {
  const flags = readFlags(process.argv.slice(2));
  if (flags.help) {
    terminal.print(...help);
    return 0;
  }
  const setup = await (await import('./commands/simulated-config.ts')).loadConfigWithHash(flags);
  const screen = flags.json ? silentScreen : createScreen(process.stdout);
  /** The cleanup steps for a signal. They run in reverse order. */
  const cleanupSteps: (() => Promise<void>)[] = [];
  const removeSignalHandlers = onSignals(async () => {
    screen.close();
    for (const cleanUp of cleanupSteps.reverse()) await cleanUp();
  });
  let world: World | undefined;
  const onWorld = (startedWorld: World): void => {
    world = startedWorld;
    cleanupSteps.push(startedWorld.stop);
  };

  const { report, html, summary } = await runSelectedDrill({
    ...setup,
    flags,
    screen,
    now: realClock.now,
    onWorld,
  });
  const text = JSON.stringify(report, null, 2);
  writeFileSync(JSON_REPORT, `${text}\n`);
  if (html !== undefined) writeFileSync(HTML_REPORT, html);
  const reportLine =
    html === undefined ? 'No run was started, so there is no HTML report.' : `Report: ${resolve(HTML_REPORT)}`;
  if (flags.json) console.log(text);
  else terminal.print(...summary, reportLine);
  if (flags.keep && world) {
    cleanupSteps.push(await registerSandbox(world));
    const print = flags.json ? terminal.printMessage : terminal.print;
    print(
      '',
      ...formatConnectionInfo(getConnectionInfo(world)),
      '',
      'The sandbox is still running. Press Ctrl-C to stop it.',
    );
    return await new Promise<never>(() => {});
  }
  removeSignalHandlers();
  return report.held ? 0 : 1;
});
