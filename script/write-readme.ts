/**
 * Runs a drill with the proxy and regenerates the README's excerpt and docs/report.webp from it. Requires Chromium or
 * Chrome, and does not change anything unless every drill check passes. Accepts the same flags as script/drill.
 *
 *     node script/write-readme.ts
 */

import { execFile, spawnSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { terminal } from '../cli/output/terminal.ts';
import { type Line, renderLine } from '../cli/output/text.ts';
import { realClock } from '../sandbox/clock.ts';
import { runProgram, UsageError } from '../sandbox/commands/command-line.ts';
import { onSignals } from '../sandbox/commands/on-signals.ts';
import { loadSimulatedConfig } from '../sandbox/commands/simulated-config.ts';
import { readFlags } from '../sandbox/drill/flags.ts';
import { createScreen } from '../sandbox/drill/progress.ts';
import { runDrill } from '../sandbox/drill/run.ts';
import { formatDrillSummary } from '../sandbox/drill/summary.ts';
import type { World } from '../sandbox/world.ts';

const root = join(import.meta.dirname, '..');
const run = promisify(execFile);

const browsers = [
  'chromium',
  'chromium-browser',
  'google-chrome',
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
];

const findBrowser = (): string => {
  const found = browsers.find((name) => spawnSync(name, ['--version']).status === 0);
  if (!found) throw new UsageError('the screenshot requires Chromium or Chrome. Install one of them');
  return found;
};

const screenshotSize = { width: 1000, height: 900 };

/** Takes a screenshot of the top of the report, fading out at the bottom. */
const takeScreenshot = async (browser: string, html: string): Promise<void> => {
  const { width, height } = screenshotSize;
  const folder = mkdtempSync(join(tmpdir(), 'gdf-readme-'));
  const [page, shot] = [join(folder, 'report.html'), join(folder, 'report.webp')];
  const fade = `<style>body{font-family:Inter,system-ui;height:${height}px;overflow:hidden;mask:linear-gradient(#000 92%,#0000)}</style>`;
  try {
    writeFileSync(page, html.replace('</head>', `${fade}</head>`));
    const flags = [
      // Chromium's sandbox does not work as root. It only opens our own file.
      '--headless',
      '--no-sandbox',
      '--disable-background-networking',
      '--hide-scrollbars',
      '--disable-lcd-text',
      `--user-data-dir=${folder}`,
      `--window-size=${width},${height}`,
      `--screenshot=${shot}`,
    ];
    await run(browser, [...flags, pathToFileURL(page).href], { timeout: 120_000 });
    copyFileSync(shot, join(root, 'docs/report.webp'));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
};

/** The summary lines that make sense to a reader who is new to this project. */
const excerptLines =
  /is cut off$|ElastiCache to promote|s {2}\S+ accepts writes$|proxy resumes writing$|recovers$|replicates from the new primary$|^A client with|^The client behind the proxy could/;

const withExcerpt = (readme: string, summary: readonly Line[]): string => {
  const block = /(?<=<!-- node script\/write-readme.ts -->\n```text\n).*?(?=\n```)/s;
  if (!block.test(readme)) throw new UsageError('README.md has no block for the drill');
  const lines = summary.map((line) => renderLine(line, false)).filter((line) => excerptLines.test(line));
  return readme.replace(block, () => lines.join('\n'));
};

await runProgram('script/write-readme.ts', async () => {
  const browser = findBrowser();
  const flags = { ...readFlags(process.argv.slice(2)), proxy: true as const };
  const config = await loadSimulatedConfig(flags);
  let world: World | undefined;
  const off = onSignals(async () => world?.stop());
  try {
    const onWorld = (started: World): void => {
      world = started;
    };
    const { report, html } = await runDrill({
      config,
      flags,
      screen: createScreen(process.stdout),
      now: realClock.now,
      onWorld,
    });
    terminal.print(...formatDrillSummary(report));
    if (html === undefined || !report.held) {
      console.error('The drill failed, so README.md was not changed.');
      return 1;
    }
    const file = join(root, 'README.md');
    const readme = withExcerpt(readFileSync(file, 'utf8'), formatDrillSummary(report));
    await takeScreenshot(browser, html);
    writeFileSync(file, readme);
    console.log('Wrote README.md and docs/report.webp.');
    return 0;
  } finally {
    await world?.stop();
    off();
  }
});
