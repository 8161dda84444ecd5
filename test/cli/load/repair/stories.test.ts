import { globSync, readFileSync } from 'node:fs';
import tls from 'node:tls';
import { afterAll, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { getSlotForKey } from '../../../../functions/redis/hash-tags.ts';
import { issueCertificate } from '../../../../sandbox/redis/certificates.ts';
import { freePort } from '../../../../sandbox/world/datastores.ts';
import { runGdf } from '../../run-gdf.ts';
import { fillWithEveryType, load, readContents, type Server } from '../servers.ts';
import { copyOlderEngineFile, findUndoFolder, repair, useServers } from './repairs.ts';

const servers = useServers();

const createBackup = () =>
  servers.createFile(async (client) => {
    await fillWithEveryType(client);
    for (let id = 0; id < 20; id++) await client.set(`sess:${id}`, id, 'PXAT', 4_000_000_000_000 + id);
  });

// The trusted certificates belong to the process, which goes on to run other files.
const trusted = tls.getCACertificates();
afterAll(() => tls.setDefaultCACertificates(trusted));

const startWithTls = async () => {
  const [{ caFile }, port] = [issueCertificate(['localhost'], servers.folder), await freePort()];
  tls.setDefaultCACertificates([readFileSync(caFile, 'utf8')]);
  const directives = `--tls-port ${port} --tls-cert-file cert.pem --tls-key-file key.pem --tls-auth-clients no`;
  return [{ ...(await servers.start(...directives.split(' '))), url: `rediss://localhost:${port}` }];
};

/** Its limits give most values another encoding than they have in the backup. */
const startUnpacked = async () => [
  await servers.start(
    ...'--hash-max-ziplist-entries 0 --zset-max-ziplist-entries 0 --set-max-intset-entries 0'.split(' '),
  ),
];

/** Each changes one member, which leaves the encoding as it is. */
const smallEdits: Record<string, (string | number)[]> = {
  string: ['APPEND', '!'],
  list: ['LSET', -1, 'bad'],
  set: ['SADD', 123_456],
  zset: ['ZINCRBY', 1e-9, 'bad'],
  hash: ['HSET', 'bad', 1],
  stream: ['XADD', '1900000000000-1', 'bad', 1],
};

const damages = {
  edit: (type: string) => smallEdits[type] ?? [],
  set: () => ['SET', 'bad'],
  setForEarlier: () => ['SET', 'bad', 'PXAT', 3_000_000_000_001],
  setForLater: () => ['SET', 'bad', 'PXAT', 5_000_000_000_001],
  persist: () => ['PERSIST'],
  expire: () => ['PEXPIREAT', 3_500_000_000_001],
  delete: () => ['DEL'],
};

const splitFacts = (facts = '') => {
  const [digest, expiry] = facts.split(' ');
  return { digest, expiresAt: Number(expiry) };
};

test.each([
  ['other encodings', createBackup, startUnpacked],
  ['cluster mode', createBackup, () => servers.startCluster(3)],
  ['TLS', createBackup, startWithTls],
  ['a backup from an older engine', async () => copyOlderEngineFile(servers), async () => [await servers.start()]],
])('a repair and its undo lose no write of a racing client, with %s', async (_, findBackup, start) => {
  const [file, nodes] = [await findBackup(), await start()];
  const backup = await readContents(await servers.startFrom(file));
  const url = String(nodes[0]?.url);
  const findNode = (name: string) =>
    nodes.find((_, index) => getSlotForKey(name) < Math.floor((16_384 * (index + 1)) / nodes.length)) as Server;
  const call = (name: string, [command, ...words]: (string | number)[]) =>
    findNode(name).client.call(String(command), Buffer.from(name, 'latin1'), ...words);
  const name = fc.noBias(fc.constantFrom(...Object.keys(backup).sort()));
  const stories = fc.record({
    damaged: fc.uniqueArray(fc.tuple(name, fc.constantFrom(...Object.values(damages))), {
      selector: ([key]) => key,
      minLength: 15,
      maxLength: 25,
    }),
    raced: fc.array(name, { maxLength: 12, size: 'max' }),
    racedUndo: fc.array(name, { maxLength: 12, size: 'max' }),
    include: fc.constantFrom(undefined, ['*']),
  });
  /** Starts to write at the prompt, and goes on while gdf writes. Returns what those keys must have afterwards. */
  const race = async (names: string[], run: (atPrompt: () => void) => ReturnType<typeof repair>) => {
    const write = async () => {
      for (const key of names) await call(key, ['SET', 'raced', 'PXAT', 4_500_000_000_000]);
    };
    let writing: Promise<void> | undefined;
    const result = await run(() => {
      writing = write();
    });
    await (writing ?? write());
    return { result, written: Object.fromEntries(names.map((key) => [key, racedFacts])) };
  };
  await call('raced', ['SET', 'raced', 'PXAT', 4_500_000_000_000]);
  const racedFacts = (await readContents(...nodes)).raced;

  await fc.assert(
    fc.property(stories, async ({ damaged, raced, racedUndo, include }) => {
      await Promise.all(nodes.map(({ client }) => client.flushall('SYNC')));
      expect(await load(file, url)).toMatchObject({ status: 0 });
      for (const [key, damage] of damaged) await call(key, damage(String(await call(key, ['TYPE']))));
      await call('created', ['SET', 'by the bad release']);
      const before = await readContents(...nodes);
      const isChanged = (key: string) => splitFacts(before[key]).digest !== splitFacts(backup[key]).digest;
      const inexact = damaged.filter(([key, damage]) => damage === damages.edit && /^(stream:|expiring)/.test(key));
      const leftAlone = include ? [] : inexact.map(([key]) => key);
      // The server's digest says whether a key expires, but not when.
      const differing = Object.keys(backup).filter((key) => before[key] && isChanged(key) && !leftAlone.includes(key));

      const first = await race(raced, (atPrompt) => repair(file, url, { include, atPrompt }));
      expect(first.result).toMatchObject({
        status: leftAlone.length > 0 ? 1 : 0,
        keys: { differing: differing.length, notCompared: leftAlone.length },
      });
      const repaired = differing.map((key) => {
        const { digest, expiresAt } = splitFacts(backup[key]);
        return [key, `${digest} ${expiresAt < 0 ? -1 : Math.max(expiresAt, splitFacts(before[key]).expiresAt)}`];
      });
      expect(await readContents(...nodes)).toEqual({
        ...backup,
        ...before,
        ...Object.fromEntries(repaired),
        ...first.written,
      });

      const second = await race(racedUndo, (atPrompt) => repair(first.result.folder, url, { atPrompt }));
      expect(second.result.status).toBe(0);
      expect(await readContents(...nodes)).toEqual({ ...backup, ...before, ...first.written, ...second.written });
    }),
    { numRuns: 12, endOnFailure: true },
  );
});

test('killed at any point, a repair can be undone or finished, and no undo file changes', async () => {
  const file = await servers.createFile((client) => client.call('DEBUG', 'POPULATE', 2500, 'cart'));
  const [backup, target] = [await servers.startFrom(file), await servers.start()];
  const { client } = target;
  const digest = (server = target) => server.client.call('DEBUG', 'DIGEST');
  let [bytesLeft, kill] = [0, () => {}];
  const url = await servers.startProxy(target, (packet, { cache }) => {
    if (bytesLeft >= 0) cache.write(packet.subarray(0, bytesLeft));
    // Only the commands after the prompt have scripts that are this long.
    if (bytesLeft < totalBytes || packet.includes("'TIME'")) bytesLeft -= packet.length;
    if (bytesLeft < 0) kill();
  });
  const totalBytes = 2_700_000;
  const shares = await fc.sample(fc.noBias(fc.integer({ min: 2000, max: totalBytes - 1 })), { numRuns: 2 });
  for (const bytes of [...shares, 800_000]) {
    await client.flushall();
    await client.call('DEBUG', 'POPULATE', 2500, 'cart', 3);
    const damaged = await digest();
    const runAndKill = async () => {
      bytesLeft = bytes;
      const words = ['load', '--file', file, '--to', url, '--overwrite', '--match', 'cart:*', '--yes'];
      const { err } = await runGdf(words, { XDG_STATE_HOME: servers.folder }, (child) => {
        kill = () => child.kill('SIGKILL');
      });
      return err.includes('To undo') ? [findUndoFolder(err)] : [];
    };
    const undo = async (folders: string[]) => {
      for (const folder of folders) expect(await repair(folder, target.url)).toMatchObject({ status: 0 });
      expect(await digest()).toBe(damaged);
    };
    await undo(await runAndKill());

    const folders = await runAndKill();
    const readUndoFiles = () =>
      folders.flatMap((folder) => globSync(`${folder}/*`).map((each) => readFileSync(each, 'hex')));
    const saved = readUndoFiles();
    const rest = await repair(file, target.url);
    expect(readUndoFiles()).toEqual(saved);
    expect([rest.status, await digest()]).toEqual([0, await digest(backup)]);
    await undo([...folders, ...(rest.undo ? [rest.folder] : [])]);
  }
});
