import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { minuteMs } from '../../functions/shared/time.ts';
import { Report } from '../../report/contract.ts';
import type { Gdf, GdfOutput } from '../stage/actors/gdf.ts';
import { backUpAll } from '../stage/nights.ts';
import { shortenDelays } from './moving-application.ts';
import { loseHome } from './several-caches.ts';
import { away, home, saying, told } from './with-gdf.ts';

// A terminal would redraw the progress line, which the stage records as new lines.
const { isTTY } = process.stderr;
beforeAll(() => void Object.assign(process.stderr, { isTTY: false }));
afterAll(() => void Object.assign(process.stderr, { isTTY }));

const cutoverIn = ({ text }: GdfOutput): string => String(/gdf restore .*--existing.*/.exec(text));
const readReport = async (gdf: Gdf['run']): Promise<Report> =>
  Report.parse(JSON.parse((await gdf('gdf report catalog --json')).result));
const minutesOf = ({ stages = [] }: Report): Record<string, number> =>
  Object.fromEntries(stages.map(({ what, ms }) => [what, Math.round(ms / minuteMs)]));

test('a rollback is brief, status offers its cutover, and history and the report show one restore', () =>
  told({ shape: 'spares', dns: 'none' }, async (stage, gdf) => {
    await backUpAll(stage, gdf);
    const backup = /catalog-\d{12}/.exec((await gdf('gdf backups catalog')).text);
    const first = await gdf(`gdf restore catalog --backup ${backup}`, { typed: 'catalog' });
    expect(first).toMatchObject(saying(1, /data as of.*completed jobs run again.*Clients stay until you move them/s));
    expect(first.text.split(/\s+/).length).toBeLessThanOrEqual(200);
    expect(await gdf('gdf history')).toMatchObject(saying(0, / created .*90 days/s));

    const status = await gdf('gdf status catalog');
    expect(status).toMatchObject(saying(0, /catalog-use1-b .* is waiting for a cutover/));
    expect(status.text).toMatch(/If you do not need it, .*gdf cleanup catalog-use1-b --dry-run/);
    expect((await gdf('gdf ready')).text).toContain('is waiting for a cutover');
    // gdf has not counted the cluster's keys, so it offers the dry run, which gives the cutover.
    expect(await gdf(cutoverIn(await gdf(cutoverIn(status))))).toMatchObject({ status: 0 });
    expect((await gdf('gdf status catalog')).text).not.toContain('waiting for a cutover');

    expect((await gdf('gdf history')).text.match(/(?<= restore {2})\w+/g)).toEqual(['restored']);
    const runs: { outcome: string }[] = JSON.parse((await gdf('gdf history --json')).result);
    expect(runs.map(({ outcome }) => outcome)).toEqual(['published', 'planned', 'planned', 'held', 'planned']);
    expect(runs[0]).not.toHaveProperty('report');
    const { verdict, figures, loss, happenings } = await readReport(gdf);
    expect(happenings.map(({ what }) => what).join()).toMatch(/The parameter in us-east-1 points to \S*catalog-use1-b/);
    expect(verdict.sentences).toContainEqual(expect.stringMatching(/^The run reported: .* currently holds/));
    expect(verdict.sentences.join()).not.toMatch(/The run reported: (The run reported|One run)/);
    expect(verdict.sentences.join()).not.toContain('Clients get the data');
    expect([loss.verdict, figures[0]?.note, figures[1]?.value]).toEqual([
      'since-backup',
      'from the backup to the cutover',
      expect.stringMatching(/^5 min/),
    ]);
  }));

test('after restores into an isolated network, status offers one cutover, and the report counts both runs', () =>
  told('isolated-caches', async (stage, gdf) => {
    await backUpAll(stage, gdf);
    await loseHome(stage);
    await gdf('gdf restore --all');
    await stage.advance(10 * minuteMs);
    await gdf('gdf restore catalog');
    const status = await gdf('gdf status');
    expect(status.text).toMatch(/catalog-usw2 .* is waiting for a cutover/);
    expect(cutoverIn(status)).toBe(`gdf restore catalog legacy --existing --region ${away} --accept`);
    expect(await gdf(cutoverIn(status))).toMatchObject(saying(0, /You accept that the network in \S+ is isolated\./));
    const report = await readReport(gdf);
    expect(minutesOf(report)).toMatchObject({ 'AWS creating the cluster': 5, 'Until the cutover was started': 11 });
    expect(report.figures[1]).toMatchObject({ note: 'from the backup to the first failed health check' });
  }));

test('if the home Region recovers before the cutover, status first offers to delete the restored cluster', () =>
  told('isolated', async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    await loseHome(stage);
    await gdf('gdf restore catalog');
    expect((await gdf('gdf status')).text).not.toContain('gdf cleanup');
    stage.network.heal(home);
    await stage.advance(12 * minuteMs);
    const { text } = await gdf('gdf status');
    expect(text).toMatch(/gdf cleanup catalog-usw2 --dry-run\n.*a cutover is optional.*--existing/s);
    expect(await gdf('gdf cleanup catalog-usw2')).toMatchObject(saying(0, /deleted/));
  }));

test('a cluster that was created before the outage adds nothing to the downtime', () =>
  told('isolated', async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    const first = await gdf(`gdf restore catalog --region ${away} --empty --keep-clients`);
    expect(first).toMatchObject(saying(0, /--existing.*--accept/));
    await loseHome(stage);
    expect(await gdf(cutoverIn(await gdf('gdf status catalog')), { typed: 'catalog' })).toMatchObject(
      saying(0, /You accept that the network in \S+ is isolated; catalog-usw2 was created without data\./),
    );
    expect(Object.keys(minutesOf(await readReport(gdf)))).toEqual([
      'Until the cutover was started',
      'Directing clients to the cluster',
    ]);
  }));

test('status stops offering a cutover once there is a newer backup', () =>
  told('spares', async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    await gdf('gdf restore catalog --keep-clients');
    expect((await gdf('gdf status catalog')).text).toContain('waiting for a cutover');
    await gdf('gdf backup catalog');
    expect((await gdf('gdf status catalog')).text).not.toContain('waiting for a cutover');
  }));

test('the offer of a cutover to the other Region says that applications need a path and a host', () =>
  told({ shape: 'spares', dns: 'none' }, async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    await gdf(`gdf restore catalog --region ${away} --keep-clients`);
    expect((await gdf('gdf status')).text).toMatch(/waiting for a cutover.*network path.*need the new host/s);
  }));

test('status offers a rollback despite a newer backup, but not once the current data is accepted', () =>
  told('spares', async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    await gdf(`gdf restore catalog --backup ${/catalog-\d{12}/.exec((await gdf('gdf backups catalog')).text)}`);
    await gdf('gdf backup catalog');
    expect((await gdf('gdf status catalog')).text).toContain('waiting for a cutover');
    await gdf('gdf backup catalog --accept');
    expect((await gdf('gdf status catalog')).text).not.toContain('waiting for a cutover');
  }));

test.each([
  ['--writers-stopped', /^no writes were counted/],
  ['--keep-writing', /unless the writers were stopped/],
])('the report of a move with %s claims no more than was counted', (option, note) =>
  told('spares', async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    expect(await gdf(`gdf move --region ${away} ${option}`)).toMatchObject({ status: 0 });
    expect((await readReport(gdf)).figures[0]?.note).toMatch(note);
  }),
);
