import { expect, test } from '@jest/globals';
import type { HttpHandler, HttpRequest } from '@smithy/core/protocols';
import { commands } from '../../cli/commands/program.ts';
import type { Transport } from '../../functions/middleware/transport.ts';
import { minuteMs } from '../../functions/shared/time.ts';
import { cache, subnets } from '../cli/mock-account.ts';
import { secretArn, startBootstrapAccount } from '../cli/mock-bootstrap.ts';
import { createAccount, decodeBody, fileFor, runInAccount } from '../cli/mock-stacks.ts';
import { type Gdf, openGdf } from '../stage/actors/gdf.ts';
import { backUpAll } from '../stage/nights.ts';
import type { Stage } from '../stage/stage.ts';
import { loseHome } from './several-caches.ts';
import { away, home, told } from './with-gdf.ts';

/** Runs gdf, with `--yes` unless the user types an answer. `changes` lists the calls that can change something. */
type Run = (line: string, typed?: string) => Promise<{ readonly text: string; readonly changes: readonly string[] }>;

/** Sets up an account in which the command has something to do. */
type Situation = (check: (run: Run) => Promise<void>) => Promise<void>;

const isRead = (action: string): boolean => /^(Describe|Get|List|Query|BatchGet|GET|HEAD)/.test(action);

/** The workflows' own tests hold that their dry runs change nothing. */
const describeChange = ({ headers, method, path, body }: HttpRequest): readonly string[] => {
  const text = decodeBody(body);
  const named = headers['x-amz-target']?.replace(/.*\./, '') ?? /(?<=\/operation\/)\w+/.exec(path)?.[0];
  const action = named ?? new URLSearchParams(text).get('Action') ?? `${method} ${path}`;
  const isDryRun = action === 'StartExecution' && JSON.parse(JSON.parse(text).input).dryRun === true;
  return isRead(action) || isDryRun ? [] : [action];
};

/** Kills gdf at its first change, which is not sent. */
const runUntilChange = async ({ session, advance }: Stage, line: string, typed?: string): ReturnType<Run> => {
  const [changes, kill] = [[] as string[], new AbortController()];
  const transport: Transport = (deadlines) => {
    const handler = session.link.transport?.(deadlines) as HttpHandler;
    const handle: HttpHandler['handle'] = (request, options) => {
      if (changes.push(...describeChange(request)) === 0) return handler.handle(request, options);
      kill.abort();
      return new Promise(() => {});
    };
    return { ...handler, handle };
  };
  const gdf = openGdf({ session: { ...session, link: { ...session.link, transport } }, advance });
  const { text } = await gdf.run(line, { kill: kill.signal, ...(typed && { typed }) }).finally(gdf.close);
  return { text, changes };
};

const simulated =
  (setting: Parameters<typeof told>[0], prepare?: (stage: Stage, gdf: Gdf['run']) => Promise<unknown>): Situation =>
  (check) =>
    told(setting, async (stage, gdf) => {
      await prepare?.(stage, gdf);
      await check((line, typed) => runUntilChange(stage, line, typed));
    });

const loseRegion = async (stage: Stage): Promise<void> => {
  stage.network.blackout(home);
  await stage.advance(minuteMs);
};

const healthy = simulated({ shape: 'default', gameDays: true });
const rehearsed = simulated({ shape: 'default', gameDays: true }, async (stage, gdf) => {
  await gdf('gdf game-day --soak 0');
  await stage.advance(35 * minuteMs);
});
const paused = simulated('default', (_, gdf) => gdf('gdf pause sessions'));
const awaitingApproval = simulated('default', loseRegion);
const downWhilePaused = simulated('default', async (stage, gdf) => {
  await gdf('gdf pause sessions');
  await loseRegion(stage);
  await stage.advance(5 * minuteMs);
});
const failedOver = simulated('default', async (stage, gdf) => {
  await loseRegion(stage);
  await gdf('gdf approve');
  await stage.advance(10 * minuteMs);
});
const backedUp = simulated('spares', backUpAll);
const cacheDown = simulated('spares', (stage, gdf) => backUpAll(stage, gdf).then(() => loseHome(stage)));
const moved = simulated('spares', async (stage, gdf) => {
  await backUpAll(stage, gdf);
  await gdf(`gdf move --region ${away} --keep-writing`);
  await stage.advance(20 * minuteMs);
});

const withStacks =
  (isDeployed: boolean): Situation =>
  async (check) => {
    const account = createAccount();
    const run: Run = (line, typed) => runInAccount(account, { line, typed, config: fileFor('live') });
    if (isDeployed) await run('gdf deploy --skip-checks');
    await check(run);
  };

const withPassword =
  (isCopied: boolean): Situation =>
  async (check) => {
    const catalog = cache('catalog', { TransitEncryptionEnabled: true, AuthTokenEnabled: true });
    const account = await startBootstrapAccount({ regions: { [home]: [catalog, subnets('caches', 'ab')] } });
    const source = secretArn(home, 'prod/redis');
    const options = ['--password-from', `catalog=${source}`, '--join-group', 'sg-0e'];
    const run: Run = async (line, TYPED) => {
      account.calls.length = 0;
      const args = [...line.split(' ').slice(2), ...(TYPED ? [] : ['--yes'])];
      const keyboard = TYPED ? { TYPED } : {};
      const { err } = await (isCopied
        ? account.refresh(args, keyboard)
        : account.init([...options, ...args], keyboard));
      return { text: err, changes: account.calls.filter((call) => !isRead(call)) };
    };
    try {
      account.secrets[source] = { SecretString: 'first#password-0123456789' };
      if (isCopied) {
        account.adopt(await account.init([...options, '--dry-run', '--json']));
        await account.init([...options, '--yes']);
        account.secrets[source] = { SecretString: 'second#password-0123456789' };
      }
      await check(run);
    } finally {
      account.stop();
    }
  };

const table: [line: string, situation: Situation, prompt?: 'no prompt'][] = [
  ['init --bootstrap', withPassword(false)],
  ['bootstrap', withPassword(true)],
  ['deploy --skip-checks', withStacks(false)],
  ['destroy', withStacks(true)],
  ['approve', awaitingApproval],
  ['approve --all', awaitingApproval],
  ['failover --override TooFewConfirmations --reason test', downWhilePaused],
  ['switchover', healthy],
  [`evacuate ${home} --failover --override TooFewConfirmations`, downWhilePaused],
  ['game-day', healthy],
  ['game-day --outage', rehearsed],
  ['trial sessions', healthy],
  ['pause sessions', healthy, 'no prompt'],
  ['resume sessions', paused, 'no prompt'],
  ['acknowledge sessions', failedOver, 'no prompt'],
  ['backup', backedUp, 'no prompt'],
  ['restore catalog', cacheDown],
  ['restore catalog --empty', cacheDown],
  ['restore --all', cacheDown],
  ['restore catalog --test', backedUp, 'no prompt'],
  [`restore catalog --fresh --region ${away}`, backedUp],
  [`restore catalog --existing --region ${home}`, moved],
  [`move --region ${away} --keep-writing`, backedUp],
  ['cleanup catalog-use1', moved],
];

test.each(table.map(([line, situation, prompt]) => ({ line, situation, prompt })))(
  'gdf $line changes nothing in a dry run, or if the user declines',
  ({ line, situation, prompt }) =>
    situation(async (run) => {
      expect((await run(`gdf ${line} --dry-run`)).changes).toEqual([]);
      if (prompt !== 'no prompt')
        expect(await run(`gdf ${line}`, 'no')).toMatchObject({
          changes: [],
          text: expect.stringMatching(/you did not (type|confirm)/),
        });
      // The control: in the same situation, the confirmed command does change something.
      const { text, changes } = await run(`gdf ${line}`);
      expect({ text, changes }).not.toMatchObject({ changes: [] });
    }),
);

test('the table has every command with --dry-run or --yes, except those that change nothing through AWS', () => {
  const missing = commands
    .filter(({ options }) => options.some(({ long }) => long === '--dry-run' || long === '--yes'))
    .map((command) => command.name())
    .filter((name) => !table.some(([line]) => line.split(' ')[0] === name));
  // test/cli/load/command.test.ts holds the same for gdf load, on a real server.
  expect(missing).toEqual(['load', 'export', 'proxy']);
});
