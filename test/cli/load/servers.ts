import { once } from 'node:events';
import { mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import net from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { Redis } from 'ioredis';
import { loadKeys } from '../../../cli/operate/load/load.ts';
import type { LoadOptions } from '../../../cli/operate/load/request.ts';
import { type Line, renderLine } from '../../../cli/output/text.ts';
import { keepUsageError } from '../../../cli/output/usage-error.ts';
import { aServer } from '../../functions/redis/a-server.ts';
import { eventually } from '../../support/eventually.ts';

export type Server = Awaited<ReturnType<typeof aServer>> & { readonly url: string };

/** Real servers, RDB files and proxies in a temporary folder. `stop` removes them all. */
export const createServers = () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'load-'));
  const stops: (() => unknown)[] = [];
  let count = 0;
  const newFile = (): string => path.join(folder, `${count++}.rdb`);

  const start = async (...directives: string[]): Promise<Server> => {
    // With a shared name, a server that starts could load what another has just saved.
    const dump = path.basename(newFile());
    const server = await aServer('--dir', folder, '--dbfilename', dump, '--enable-debug-command', 'yes', ...directives);
    stops.push(server.stop);
    return { ...server, url: `redis://127.0.0.1:${server.port}` };
  };
  const save = async ({ client }: Server): Promise<string> => {
    const file = newFile();
    await client.save();
    const dump = Object.values(Object(await client.config('GET', 'dbfilename'))).at(-1);
    renameSync(path.join(folder, String(dump)), file);
    return file;
  };
  return {
    folder,
    start,
    save,
    startFrom: (file: string) => start('--dbfilename', path.basename(file)),
    /** Returns the file that a new server saves after `fill`. */
    createFile: async (fill: (client: Redis) => Promise<unknown>, ...directives: string[]): Promise<string> => {
      const server = await start(...directives);
      await fill(server.client);
      return save(server);
    },
    writeFile: (bytes: Uint8Array | string): string => {
      const file = newFile();
      writeFileSync(file, bytes);
      return file;
    },
    startCluster: async (shards: number): Promise<Server[]> => {
      const nodes: Server[] = [];
      for (let index = 0; index < shards; index++) {
        const node = await start('--cluster-enabled', 'yes', '--cluster-config-file', `${count++}.conf`);
        const boundary = (shard: number): number => Math.floor((16_384 * shard) / shards);
        await node.client.call('CLUSTER', 'ADDSLOTSRANGE', boundary(index), boundary(index + 1) - 1);
        for (const { port, busPort } of nodes) await node.client.call('CLUSTER', 'MEET', '127.0.0.1', port, busPort);
        nodes.push(node);
      }
      for (const { client } of nodes)
        await eventually(async () => /cluster_state:ok/.test(await client.cluster('INFO')));
      return nodes;
    },
    /** Forwards to a server, and returns its own URL. `forward` decides what becomes of each packet from gdf. */
    startProxy: async (
      server: { port: number },
      forward: (packet: Buffer, sockets: Record<'gdf' | 'cache', net.Socket>) => unknown = (packet, { cache }) =>
        cache.write(packet),
    ): Promise<string> => {
      const proxy = net.createServer({ noDelay: true }, (gdf) => {
        const cache = net.connect({ port: server.port, host: '127.0.0.1', noDelay: true });
        cache.on('error', () => gdf.destroy()).pipe(gdf);
        gdf.on('error', () => {}).on('close', () => cache.destroy());
        gdf.on('data', async (packet: Buffer) => {
          await forward(packet, { gdf: gdf.pause(), cache });
          gdf.resume();
        });
      });
      await once(proxy.listen(0, '127.0.0.1'), 'listening');
      stops.push(() => proxy.close());
      return `redis://127.0.0.1:${(proxy.address() as net.AddressInfo).port}`;
    },
    stop: async (): Promise<void> => {
      await Promise.all(stops.map((stop) => stop()));
      rmSync(folder, { recursive: true });
    },
  };
};

/** Runs `gdf load --file … --to …` in this process. `atPrompt` runs before the user confirms. */
export const load = async (
  files: string | string[],
  to: string,
  { atPrompt, ...options }: Partial<LoadOptions> & { atPrompt?: () => unknown } = {},
) => {
  const lines: Line[] = [];
  let json: unknown;
  const print = (...printed: Line[]): void => void lines.push(...printed);
  const printData = (value: unknown): void => {
    json = value;
  };
  const prompter = { print, printMessage: print, printData, confirm: async () => void (await atPrompt?.()) };
  const request = { output: 'text', timeout: 60, file: [files].flat(), to, ...options } as const;
  const result = await loadKeys(request, prompter).catch(keepUsageError);
  if (typeof result !== 'number') print(result.message);
  const text = lines.map((line) => renderLine(line, false)).join('\n');
  return { status: typeof result === 'number' ? result : result.status, text, json };
};

/** Each key of database 0 by its name's bytes, with a digest of its value and its exact expiry time. */
export const readContents = async (...servers: Server[]): Promise<Record<string, string>> => {
  const entries = servers.map(async ({ client }) => {
    const describe = async (key: Buffer) => {
      const facts = await Promise.all([client.call('DEBUG', 'DIGEST-VALUE', key), client.pexpiretime(key)]);
      return [key.toString('latin1'), facts.join(' ')] as const;
    };
    return Promise.all((await client.keysBuffer('*')).map(describe));
  });
  return Object.fromEntries((await Promise.all(entries)).flat());
};

export const readInfo = async ({ client }: Pick<Server, 'client'>, field: string): Promise<number> =>
  Number(new RegExp(`^${field}:(.*)`, 'm').exec(await client.info())?.[1]);

/** Writes every type in each of its encodings, with each encoding of a name. `size` members exceed the packed encodings. */
export const fillWithEveryType = async (client: Redis, size = 700): Promise<void> => {
  const commands: [string, ...(string | number | Buffer)[]][] = [];
  for (const count of [3, size]) {
    const members = Array.from({ length: count }, (_, index) => `member-${index}-${'x'.repeat(count % 3 ? 70 : 0)}`);
    commands.push(
      ['RPUSH', `list:${count}`, ...members],
      ['SADD', `set:${count}`, ...members],
      ['SADD', `integers:${count}`, ...members.keys()],
      ['HSET', `hash:${count}`, ...members.flatMap((member, index) => [member, index])],
      ['ZADD', `zset:${count}`, '-inf', 'lowest', ...members.flatMap((member, index) => [index / 7, member])],
      ['PFADD', `visitors:${count}`, ...members],
    );
    for (const [index, member] of members.entries())
      commands.push(['XADD', `stream:${count}`, `${1_800_000_000_000 + index}-1`, 'field', member]);
    commands.push(
      ['XGROUP', 'CREATE', `stream:${count}`, 'readers', 0],
      ['XREADGROUP', 'GROUP', 'readers', 'one', 'COUNT', 2, 'STREAMS', `stream:${count}`, '>'],
      ['PEXPIREAT', `hash:${count}`, 4_102_444_800_123],
    );
  }
  // A packed collection has a format for each size of integer and of string.
  const integers = [0, 12, 13, 127, 128, -1, 4095, -4096, 4096, -32_768, 32_768, 8_388_608, -(2 ** 31), 2 ** 31];
  const entries = [...integers, '-9223372036854775808', '007', '', 'x'.repeat(63), 'x'.repeat(64)];
  commands.push(
    ['RPUSH', 'list:sizes', ...entries, ...[300, 4096, 16_378, 17_000].flatMap((size) => ['y'.repeat(size), 1])],
    ['HSET', 'hash:sizes', ...entries.flatMap((entry) => [entry, entry])],
    ['SADD', 'integers:sizes', ...integers],
  );
  const names = ['', '7', '-300', '70000', 'ab'.repeat(300), 'clé\r\n', '{a}1', '{a}2', '{}a', 'a{b', 'a}b{c}'];
  for (const name of [...names, Buffer.from([0, 255, 128])]) commands.push(['SET', name, name]);
  await Promise.all(commands.map((command) => client.call(...command)));
  // Only Valkey 9 has this command, among the engines whose files gdf reads.
  if (/valkey_version:9/.test(await client.info('server')))
    await client.call('HSETEX', 'expiring', 'PXAT', 4_102_444_800_456, 'FIELDS', 1, 'a', 1);
};
