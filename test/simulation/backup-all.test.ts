import { expect, test } from '@jest/globals';
import { minuteMs } from '../../functions/shared/time.ts';
import { backUpAll } from '../stage/nights.ts';
import type { Stage } from '../stage/stage.ts';
import { outcomesOf } from './several-caches.ts';
import { away, home, saying, told } from './with-gdf.ts';

const countRuns = (stage: Stage): number =>
  stage.see.executions().filter(({ arn }) => /:backup:.*gdf/.test(arn)).length;

test('gdf backup --all backs up every cache, even while a backup is in progress', () =>
  told('caches', async (stage, gdf) => {
    const earlier = gdf('gdf backup catalog');
    await stage.advance(20_000);
    const all = await gdf('gdf backup --all');
    expect(all).toMatchObject(
      saying(0, /catalog +us-east-1 +catalog-\d+.*legacy.*carts.*Backed up 3 of 3 caches\. .*gdf backups$/s),
    );
    expect(all.result).not.toContain(/catalog-\d+/.exec((await earlier).result)?.[0]);
  }));

test('a dry run or a usage error starts no backup', () =>
  told('caches', async (stage, gdf) => {
    expect(await gdf('gdf backup --all --dry-run')).toMatchObject(
      saying(0, /^(Would back up \w+ in us-east-1\.\n?){3}$/),
    );
    expect(JSON.parse((await gdf('gdf backup carts legacy carts --dry-run --json')).result)).toEqual(
      ['carts', 'legacy'].map((cache) => ({ region: home, request: { cache } })),
    );
    for (const [args, error] of [
      ['--all --accept', /--accept applies to a single cache/],
      ['catalog carts --accept', /--accept applies to a single cache/],
      [`--all --region ${away}`, /--region applies to a single cache/],
      ['--all catalog', /either --all or cache names/],
      ['catalog crats', /crats/],
      ['all', /did you mean --all/],
      ['', /specify --all or a cache/],
    ] as const)
      expect(await gdf(`gdf backup ${args}`.trim())).toMatchObject(saying(2, error));
    expect(countRuns(stage)).toBe(0);
  }));

test('a suspect or failed backup is explained, and does not stop the others', () =>
  told('caches', async (stage, gdf) => {
    await backUpAll(stage, gdf);
    stage.of('catalog').caches.flush(home);
    stage.faults.add({ operation: 'CreateServerlessCacheSnapshot' }, { kind: 'deny' });
    const json = await gdf('gdf backup --all --json');
    expect([json.status, outcomesOf(json)]).toEqual([1, { catalog: 'doubtful', legacy: 'complete', carts: 'failed' }]);
    await stage.advance(minuteMs);
    expect(await gdf('gdf backup --all')).toMatchObject(
      saying(
        1,
        /gdf backup catalog .*--accept.*CreateServerlessCacheSnapshot.*1 of 3 caches\. Not done: catalog, carts\.$/s,
      ),
    );
    stage.faults.add({ operation: 'StartExecution', from: 'outside' }, { kind: 'deny' });
    expect(await gdf('gdf backup --all')).toMatchObject(saying(1, /not started.*states:StartExecution.*0 of 3/s));
  }));

test("a datastore's backup is taken where its primary is", () =>
  told('sharded-backups', async (stage, gdf) => {
    await gdf(`gdf switchover --region ${away}`);
    await stage.advance(minuteMs);
    const { status, result } = await gdf('gdf backup --all --json');
    expect(status).toBe(0);
    expect(JSON.parse(result)).toContainEqual(expect.objectContaining({ cache: 'archive', region: away, ok: true }));
  }));

test('after Ctrl-C, gdf names the backups that it has not started', () =>
  told('caches', async (stage, gdf) => {
    const ctrlC = new AbortController();
    stage.after(0, async () => {
      await stage.until('a backup starts', () => countRuns(stage) > 0, { within: minuteMs, every: 100 });
      ctrlC.abort();
    });
    expect(await gdf('gdf backup --all', { signal: ctrlC.signal })).toMatchObject(
      saying(130, /continue without gdf.*gdf backups.*gdf backup legacy carts$/s),
    );
  }));
