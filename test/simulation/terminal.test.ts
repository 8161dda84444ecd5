import { rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { simulateRun } from '../simulation.ts';
import { openGdf } from '../stage/actors/gdf.ts';
import type { Scenario, Stage } from '../stage/stage.ts';

/** Runs a command, checks how it looks in 80 columns, and returns its output. */
type Type = (line: string, lastLine: RegExp) => Promise<string>;

/** A single word or a command cannot be broken. */
const isWhole = (line: string): boolean => /^ *(\S+|(script\/gdf|aws) .*)$/.test(line);

const atATerminal = async (
  world: Pick<Scenario, 'shape' | 'gameDays'>,
  person: (type: Type, stage: Stage) => Promise<void>,
): Promise<void> => {
  const seen: { readonly line: string; readonly text: string; readonly lastLine: RegExp }[] = [];
  const play = async (stage: Stage): Promise<void> => {
    const brisk = { promotionWritable: 5000, promotionVisible: 8000, promotionSettled: 30_000 };
    Object.assign(stage.elasticache.delays, brisk);
    const gdf = openGdf(stage, 80);
    const type: Type = async (line, lastLine) => {
      const { text } = await gdf.run(line);
      seen.push({ line, text, lastLine });
      return text;
    };
    await person(type, stage).finally(gdf.close);
  };
  const { failure } = await simulateRun({
    seed: 1,
    scenario: { name: 'gdf', about: 'Somebody types.', ...world, play },
  });
  expect(failure).toBeUndefined();
  for (const { line, text, lastLine } of seen) {
    const lines = text.split('\n');
    const tooWide = lines.filter((each) => each.length > 80 && !isWhole(each));
    // The last line may have been broken too.
    const end = lines
      .slice(lines.findLastIndex((each) => /^\S/.test(each)))
      .join(' ')
      .replace(/ +/g, ' ');
    expect({ line, tooWide, end }).toEqual({ line, tooWide: [], end: expect.stringMatching(lastLine) });
  }
};

test('when everything is healthy, each command fits 80 columns and ends with its verdict', () =>
  atATerminal({ shape: 'backups' }, async (type) => {
    await type('gdf status', /^catalog: There is no good backup in us-west-2\. For next steps: \S+ ready catalog$/);
    await type('gdf ready', /^Not ready for a restore: catalog in us-west-2\.$/);
    await type('gdf ready sessions', /^Not ready for a loss of keys: check the backups of sessions\.$/);
    await type('gdf backup sessions', /is complete\.$/);
    await type(
      'gdf ready sessions',
      /^Ready for a failover \(last full check at \d.* UTC\)\. None of the findings above would block it\.$/,
    );
    await type('gdf plan', /^Dry run: a real run would stop \(DataStillArriving, .*\)\. Nothing changed\.$/);
    await type('gdf plan --switchover', /^Dry run: a real run would make us-west-2 the primary\./);
    await type('gdf restore --dry-run', /^Dry run: a real run would be blocked or fail\./);
    await type('gdf evacuate us-east-1 --failover --dry-run', /^Dry run: 1 of 1 datastore cannot move now\./);
    await type('gdf move sessions --region us-west-2 --dry-run', /^Dry run: /);
    const moved = await type('gdf move sessions --region us-west-2', /sessions is in us-west-2/);
    expect(moved).toMatch(/sessions +requested that ElastiCache.*sessions +the parameter points/s);
    expect(await type('gdf history', /^Latest[^:]*: switchover of sessions .*: lossless\.$/)).not.toContain('-dry');
    expect(await type('gdf history --all', /^Latest[^:]*: /)).toContain('-dry');
    expect(await type('gdf history --json', /]$/)).toContain('-dry');
  }));

test('in an outage, each command fits 80 columns and ends with its verdict', () =>
  atATerminal({ shape: 'default' }, async (type, stage) => {
    stage.network.blackout(stage.primary);
    await stage.advance(60_000);
    await type('gdf status', /^sessions Clients cannot write/);
    await type('gdf ready', /^Not ready: sessions may be in an outage\./);
    await type('gdf plan', /^Dry run: a real run would stop \(TooFewConfirmations\)\./);
    await type('gdf approve --all --dry-run', /^Dry run: you would approve 1 of 1 request\./);
    await type('gdf approve', /^Approved\./);
    await stage.advance(60_000);
    await type('gdf history', /^Latest.*: failover of sessions .*: lossy\.$/);
  }));

test('gdf trial --yes approves although its first read of the request fails, and shows the real deadline', () =>
  atATerminal({ shape: 'default', gameDays: true }, async (type, stage) => {
    // After its first step, the trial reads the journal only for the request.
    const reads = { service: 'dynamodb', region: 'us-west-2', from: 'outside', times: 5 } as const;
    stage.after(60_000, () => void stage.faults.add(reads, { kind: 'deny' }));
    const file = join(tmpdir(), `trial-${process.pid}.json`);
    const text = await type(`gdf trial sessions --to ${file}`, /^The trial passed\.$/);
    rmSync(file);
    expect(text).toMatch(/Could not read the approval request.*Approved as ada/s);
    const [, givesUpAt] = /will\s+time\s+out\s+at\s+(\S+)/.exec(text) ?? [];
    expect(text).toContain(`decline the failover to us-west-2 by ${givesUpAt}`);
    const history = await type('gdf history', /^Latest: /);
    expect(
      history
        .match(/game day +passed|switchover {2,}\w+/g)
        ?.join()
        .replace(/ +/g, ' '),
    ).toBe('switchover lossless,game day passed,switchover lossless,switchover lossless,game day passed');
  }));
