import { expect, test } from '@jest/globals';
import { renderLine } from '../../cli/output/text.ts';
import { wrapLine } from '../../cli/output/wrap-line.ts';
import { minuteMs } from '../../functions/shared/time.ts';
import { backUpAll, initDefaults } from '../stage/nights.ts';
import { shortenDelays } from './moving-application.ts';
import { afterNextStart, caches, loseHome, offered, outcomesOf, regionsInUse, restoresIn } from './several-caches.ts';
import { away, home, saying, told } from './with-gdf.ts';

test('gdf restore --all restores each cache of a failed Region once, even after Ctrl-C', () =>
  told('caches', async (stage, gdf) => {
    await backUpAll(stage, gdf);
    expect(await gdf('gdf restore --all --json')).toMatchObject({ status: 0, result: '[]' });
    stage.network.blackout(home);
    expect(await gdf('gdf restore --all')).toMatchObject(saying(1, /state unknown.*us-east-1 could not be read/s));
    await loseHome(stage);

    const plan = await gdf('gdf restore --all --dry-run');
    expect(plan).toMatchObject({ status: 0, shown: caches.map((datastore) => ({ kind: 'dryRun', datastore })) });
    for (const warning of [
      /does not declare one \(reachesOthers\)/g,
      /cannot currently be updated/g,
      /^carts: The cache is unproven/gm,
    ])
      expect(plan.text.match(warning)).toHaveLength(1);
    expect(plan.result.split('\n').length).toBeLessThan(25);

    const interrupted = await gdf(`gdf restore --all --region ${away}`, afterNextStart(stage));
    expect(interrupted).toMatchObject(saying(130, /Not started: legacy, carts\.\n.*without gdf: catalog\./));
    await stage.advance(30_000);
    expect(restoresIn(stage)).toHaveLength(1);
    expect(await gdf(offered(interrupted, 'To resume'))).toMatchObject(saying(0, /running since.*Restored 3 of 3/s));
    expect(regionsInUse(stage)).toEqual([away, away, away]);

    const again = await gdf('gdf restore catalog carts --json');
    expect([again.status, outcomesOf(again)]).toEqual([0, { catalog: 'unchanged', carts: 'unchanged' }]);
    expect(restoresIn(stage)).toHaveLength(3);
  }));

test('with seven caches, gdf restore --all needs 24 lines before its prompt, including a split warning, and 15 for its result', () =>
  told({ ...initDefaults, shape: 'seven', ecsServices: true }, async (stage, gdf) => {
    await backUpAll(stage, gdf);
    await loseHome(stage);
    const lines = (await gdf('gdf restore --all')).text.split('\n').flatMap((line) => wrapLine(line, 100));
    const progress = lines.flatMap((line, index) => (/^ +\d+ s /.test(renderLine(line, false)) ? index : []));
    expect(progress[0]).toBeLessThanOrEqual(24);
    expect(lines.length - 1 - Number(progress.at(-1))).toBeLessThanOrEqual(15);
  }));

test('without --yes, gdf restore --all starts no restore until the operator confirms, even with --json', () =>
  told('caches', async (stage, gdf) => {
    await backUpAll(stage, gdf);
    await loseHome(stage);
    const { isTTY } = process.stdin;
    process.stdin.isTTY = true;
    try {
      for (const line of ['gdf restore --all', 'gdf restore --all --json'])
        expect(await gdf(line, { typed: 'no' })).toMatchObject(saying(2, /you did not type all/));
    } finally {
      process.stdin.isTTY = isTTY;
    }
    expect(restoresIn(stage)).toEqual([]);
  }));

test('a restored cache shows the notes of the run that moved its clients, not of a later run that moved none', () =>
  told('caches', async (stage, gdf) => {
    shortenDelays(stage);
    Object.assign(stage.elasticache.behaviour, { serverlessExport: 'several', serverlessFromS3: 'first-file' });
    await backUpAll(stage, gdf);
    await loseHome(stage);
    await gdf('gdf restore carts');
    // Unlike gdf, the console does not mark a dry run in the execution's name.
    const request = { datastore: undefined, cache: 'carts', clusterId: 'carts-usw2', dryRun: true };
    await stage.people.start(away, request, { workflow: 'restore' });
    await stage.advance(minuteMs);
    expect((await gdf('gdf restore --all --dry-run')).text).toMatch(/^carts: .* has \d+ of the backup's/m);
  }));

test('a mistake in a multi-cache command prints one line and does not start anything', () =>
  told('caches', async (stage, gdf) => {
    const mistakes = {
      '--dry-run': 'specify --all or a cache',
      '--all catalog': 'either --all or',
      '--all --backup b': '--backup applies to a single cache',
      'catalog carts --cluster-id c': '--cluster-id applies to a single cache',
      'catalog carts --node-type cache.r7g.large': '--node-type applies to a single cache',
      '--all --fresh': 'gdf move --region REGION --by ada --dry-run',
      'catalog carts --fresh --region us-west-2': 'gdf move catalog carts --region us-west-2 --by ada --dry-run',
      '--all --test --existing': 'either --test or --existing',
      '--all --region us-west-3': 'did you mean us-west-2',
      all: 'did you mean --all?',
      'all --fresh': 'did you mean --all?',
      'catalog --fresh --region eu-north-1': "'eu-north-1' is not a Region of catalog",
      'catalog cart': 'did you mean carts',
    };
    for (const [words, remedy] of Object.entries(mistakes))
      expect(await gdf(`gdf restore ${words}`)).toMatchObject(saying(2, new RegExp(`^.*${remedy}.*$`)));
    expect(restoresIn(stage)).toEqual([]);
  }));
