import { afterEach, expect, test } from '@jest/globals';
import type { CacheConnection } from '../../../functions/middleware/cache-network.ts';
import { parseCommandStats } from '../../../functions/redis/command-stats.ts';
import { queueWrite } from '../../../functions/redis/queue-write.ts';
import { classifyCacheFailure } from '../../../functions/shared/redis-errors.ts';
import { parseReplicationInfo, pingBytes } from '../../../functions/shared/replication-info.ts';
import type { Condition, ContractStage, LoneServer } from './contract-stage.ts';
import { east, eastHost, eastReader, nodeOf, outcomeOf, targetOf, using, west, westHost } from './contract-stage.ts';

type Word = readonly [command: string, ...args: (string | number)[]];

const readonly = "READONLY You can't write against a read only replica.";
const noPassword =
  'ERR AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?';

const refused: readonly (readonly [host: string, word: Word, message: string])[] = [
  [eastHost, ['GET'], "ERR wrong number of arguments for 'get' command"],
  [eastHost, ['FOO', 'bar'], "ERR unknown command 'FOO', with args beginning with: 'bar' "],
  [eastHost, ['SET', 'a', 'b', 'PX', 0], "ERR invalid expire time in 'set' command"],
  [eastHost, ['SET', 'a', 'b', 'PX', 'soon'], 'ERR value is not an integer or out of range'],
  [eastHost, ['SET', 'a', 'b', 'NX', 'XX'], 'ERR syntax error'],
  [eastHost, ['CLUSTER', 'SLOTS'], 'ERR This instance has cluster support disabled'],
  [eastHost, ['AUTH', 'x'], noPassword],
  [westHost, ['SET', 'a', 'b'], readonly],
  [westHost, ['DEL', 'a'], readonly],
  [eastReader, ['SET', 'a', 'b'], readonly],
];

/** Tests that both the model and real servers in two Regions must pass. */
export const testContract = (open: () => Promise<ContractStage>): void => {
  let stage: ContractStage;
  const opened: ContractStage[] = [];
  afterEach(async () => {
    for (const one of opened.splice(0)) await one.close();
  });
  const begin = async (): Promise<void> => {
    stage = await open();
    opened.push(stage);
    // ROLE lists a replica only once it is online, some time after it has connected.
    await stage.until(async () => Object(await call(eastHost, 'ROLE'))[2]?.length === 2);
  };

  const call = (host: string, ...[command, ...args]: Word): Promise<unknown> =>
    using(stage, host, (node) => node.call(command, ...args));
  const info = async (host: string): Promise<string> => String(await call(host, 'INFO', 'replication'));
  const fields = async (host: string): Promise<Map<string, string>> => {
    const lines = (await info(host)).trim().split('\r\n').slice(1);
    return new Map(lines.map((line) => [line.split(':', 1)[0] ?? '', line.replace(/^[^:]*:/, '')]));
  };
  const place = async (host: string) => parseReplicationInfo(await info(host));
  const arrives = (host: string, key: string, value: string | null) =>
    stage.until(async () => (await call(host, 'GET', key)) === value);
  /** Stores a key, and waits until both Regions hold it. */
  const share = async (key: string): Promise<void> => {
    await call(eastHost, 'SET', key, '1');
    await arrives(westHost, key, '1');
  };

  test('commands return the same replies and errors as in Redis', async () => {
    await begin();
    const words: readonly Word[] = [
      ...([['PING'], ['SET', 'a', '1', 'PX', 60_000], ['SET', 'a', '2', 'NX'], ['SET', 'b', 2, 'EX', 60]] as const),
      ...([['GET', 'a'], ['GET', 'none'], ['DBSIZE'], ['PTTL', 'none'], ['DEL', 'a', 'a', 'none']] as const),
    ];
    const replies: unknown[] = [];
    for (const word of words) replies.push(await call(eastHost, ...word));
    expect(replies).toEqual(['PONG', 'OK', null, 'OK', '1', null, 2, -2, 1]);
    for (const [host, word, message] of refused)
      expect([word, await outcomeOf(call(host, ...word))]).toEqual([word, `ReplyError: ${message}`]);

    const copy = [expect.any(String), expect.any(String), expect.stringMatching(/^\d+$/)];
    expect(await call(eastHost, 'ROLE')).toEqual(['master', expect.any(Number), [copy, copy]]);
    const source = [expect.any(String), expect.any(Number)];
    expect(await call(westHost, 'ROLE')).toEqual(['slave', ...source, 'connected', expect.any(Number)]);
  });

  test('INFO keyspace counts the keys that expire, and only a primary knows their time to live', async () => {
    await begin();
    const keyspace = async (host: string): Promise<string> => String(await call(host, 'INFO', 'keyspace'));
    expect(await keyspace(eastHost)).toBe('# Keyspace\r\n');
    await call(eastHost, 'SET', 'a', '1', 'EX', 600);
    await share('b');
    await stage.until(async () => /^db0:keys=2,expires=1,avg_ttl=59\d{4}\b/m.test(await keyspace(eastHost)));
    expect(await keyspace(westHost)).toMatch(/^db0:keys=2,expires=1,avg_ttl=0\b/m);
  });

  test('INFO replication has the fields of Redis, in the same order', async () => {
    await begin();
    const common = [
      'master_failover_state',
      'master_replid',
      'master_replid2',
      'master_repl_offset',
      'second_repl_offset',
      'repl_backlog_active',
      'repl_backlog_size',
      'repl_backlog_first_byte_offset',
      'repl_backlog_histlen',
    ];
    const ofCopy = [
      'master_host',
      'master_port',
      'master_link_status',
      'master_last_io_seconds_ago',
      'master_sync_in_progress',
      'slave_read_repl_offset',
      'slave_repl_offset',
      'slave_priority',
      'slave_read_only',
      'replica_announced',
    ];
    expect([...(await fields(eastHost)).keys()]).toEqual(['role', 'connected_slaves', 'slave0', 'slave1', ...common]);
    expect([...(await fields(westHost)).keys()]).toEqual(['role', ...ofCopy, 'connected_slaves', 'slave0', ...common]);
  });

  test('a write, a ping and an expired key each move the replication offset by their length', async () => {
    await begin();
    const before = await place(eastHost);
    await call(eastHost, 'SET', 'a', '1');
    const after = await place(eastHost);
    // The command is 27 bytes long: *3 $3 SET $1 a $1 1, each with \r\n. A ping (14 bytes), a SELECT (23 bytes) and a
    // timestamp (53 bytes) may come in between.
    const moved = Number(after.offset?.position) - Number(before.offset?.position);
    expect([27, 27 + 14, 27 + 23, 27 + 14 + 23].flatMap((bytes) => [bytes, bytes + 53])).toContain(moved);

    await arrives(westHost, 'a', '1');
    const arrived = await place(westHost);
    expect(arrived).toMatchObject({ role: 'slave', offset: { stream: after.offset?.stream } });
    await stage.until(async () => Number((await place(westHost)).offset?.position) > Number(arrived.offset?.position));

    await call(eastHost, 'SET', 'a', '2', 'PX', 300);
    await stage.done(stage.sleep(320));
    expect(await call(eastHost, 'GET', 'a')).toBeNull();
    await stage.until(async () => (await call(westHost, 'DBSIZE')) === 0);
  });

  test('the statistics count each executed write command, also if it changes nothing, but no discarded one', async () => {
    await begin();
    const count = async () =>
      parseCommandStats(await call(eastHost, 'INFO', 'server'), await call(eastHost, 'INFO', 'commandstats'))?.writes;
    const { set = 0, del = 0 } = { ...(await count()) };
    await call(eastHost, 'SET', 'a', '1');
    await call(eastHost, 'GET', 'a');
    await call(eastHost, 'DEL', 'missing');
    await using(stage, eastHost, (node) => queueWrite(node, 'b'));
    expect(await count()).toEqual({ set: set + 1, del: del + 1 });
  });

  test('while writes are paused, timestamps advance the offset, but the change count does not increase', async () => {
    await begin();
    const changes = async () =>
      /rdb_changes_since_last_save:(\d+)/.exec(String(await call(eastHost, 'INFO', 'persistence')))?.[1];
    const position = async () => Number((await place(eastHost)).offset?.position);
    await share('a');
    await call(eastHost, 'CLIENT', 'PAUSE', 60_000, 'WRITE');
    const before = await position();
    await stage.until(async () => ((await position()) - before) % pingBytes !== 0);
    expect(await changes()).toBe('1');
  });

  test('CLIENT KILL TYPE closes the connections of other clients, but neither its own nor those of replicas', async () => {
    await begin();
    const bystander = await stage.done(
      stage.networkFrom(east.region).open(nodeOf(eastHost, stage.port), targetOf(eastHost, stage.port)),
    );
    await using(stage, eastHost, async (node) => {
      expect([await node.call('CLIENT', 'KILL', 'TYPE', 'pubsub'), await bystander.call('PING')]).toEqual([0, 'PONG']);
      expect(await node.call('CLIENT', 'KILL', 'TYPE', 'normal')).toBeGreaterThanOrEqual(1);
      expect(Object(await node.call('ROLE'))[2]).toHaveLength(2);
    });
    expect(await stage.done(outcomeOf(bystander.call('PING')))).not.toBe('PONG');
    bystander.close();
  });

  test('a paused replica applies pings, stops at the next write, and catches up when it is released', async () => {
    await begin();
    const position = async (host: string) => Number((await place(host)).offset?.position);
    await share('a');
    await call(westHost, 'CLIENT', 'PAUSE', 60_000, 'WRITE');
    const paused = await position(westHost);
    await stage.until(async () => (await position(westHost)) > paused);

    await call(eastHost, 'SET', 'a', '2');
    const written = await position(eastHost);
    await stage.until(async () => (await position(eastHost)) > written + 2 * pingBytes);
    expect(await position(westHost)).toBeLessThan(written);
    expect([await call(westHost, 'GET', 'a'), (await fields(westHost)).get('master_link_status')]).toEqual(['1', 'up']);
    await call(westHost, 'CLIENT', 'UNPAUSE');
    await arrives(westHost, 'a', '2');
  });

  test('a promoted cluster starts a new replication stream, and a demoted cluster loses its unreplicated data', async () => {
    await begin();
    await share('kept');
    const before = await fields(westHost);
    await stage.done(stage.promote(west));
    const after = await fields(westHost);
    expect([after.get('role'), after.get('master_replid2')]).toEqual(['master', before.get('master_replid')]);
    expect(after.get('master_replid')).not.toBe(before.get('master_replid'));
    expect(Number(after.get('second_repl_offset'))).toBeGreaterThan(Number(before.get('master_repl_offset')));
    expect(await call(westHost, 'SET', 'new', '2')).toBe('OK');
    // The old primary does not know of the promotion, so it still accepts writes.
    expect(await call(eastHost, 'SET', 'tail', 'lost')).toBe('OK');

    await stage.done(stage.demote(east, west));
    await stage.until(async () => (await fields(eastHost)).get('master_link_status') === 'up');
    expect(await outcomeOf(call(eastHost, 'SET', 'late', 'no'))).toContain('READONLY');
    await arrives(eastHost, 'new', '2');
    for (const host of [eastHost, eastReader]) await arrives(host, 'tail', null);
    expect(await call(eastHost, 'GET', 'kept')).toBe('1');
    expect((await place(eastHost)).offset?.stream).toBe((await place(westHost)).offset?.stream);
  });

  test('a network partition is reported as down after a timeout, and replication continues where it stopped', async () => {
    await begin();
    await share('a');
    const stream = (await place(westHost)).offset?.stream;
    stage.cut();
    await call(eastHost, 'SET', 'during', '2');
    expect((await fields(westHost)).get('master_link_status')).toBe('up');
    await stage.until(async () => (await fields(westHost)).get('master_link_status') === 'down');
    const down = await fields(westHost);
    expect(down.get('master_last_io_seconds_ago')).toBe('-1');
    expect(Number(down.get('master_link_down_since_seconds'))).toBeGreaterThanOrEqual(0);
    expect([await call(westHost, 'GET', 'a'), await call(westHost, 'GET', 'during')]).toEqual(['1', null]);

    stage.mend();
    await arrives(westHost, 'during', '2');
    expect((await place(westHost)).offset?.stream).toBe(stream);
  });

  /** A connection that is already open, and a function that tries to open another one. */
  const held = async () => {
    const network = stage.networkFrom(east.region);
    const openOne = (): Promise<CacheConnection> =>
      network.open(nodeOf(eastHost, stage.port), targetOf(eastHost, stage.port));
    return { node: await stage.done(openOne()), openOne };
  };

  test('a frozen node accepts commands without replying, and executes them when it resumes', async () => {
    await begin();
    const { node, openOne } = await held();
    stage.freeze('sessions-use1-001');
    const said = await stage.done(Promise.all([outcomeOf(node.call('SET', 'late', 'yes')), outcomeOf(openOne())]));
    expect(said).toEqual(['SET', 'PING'].map((word) => `TimeoutError: request timed out (${word})`));
    node.close();
    stage.thaw('sessions-use1-001');
    await arrives(westHost, 'late', 'yes');
  });

  test('a killed node breaks its connections, and returns empty together with its replicas', async () => {
    await begin();
    await share('a');
    const { node, openOne } = await held();
    await stage.done(stage.kill('sessions-use1-001'));
    const reachAfter = (work: Promise<unknown>) =>
      stage.done(work).then(
        () => 'alive',
        (error: unknown) => classifyCacheFailure(error).reachability,
      );
    await stage.until(async () => (await reachAfter(node.call('PING'))) === 'unreachable');
    expect(await reachAfter(openOne())).toBe('unreachable');
    expect(await call(westHost, 'GET', 'a')).toBe('1');

    await stage.done(stage.restart('sessions-use1-001'));
    expect(await call(eastHost, 'GET', 'a')).toBeNull();
    await arrives(westHost, 'a', null);
  });

  test('a separated cluster accepts writes, and gets none from its former primary', async () => {
    await begin();
    await stage.done(stage.separate(west));
    await call(eastHost, 'SET', 'a', 'east');
    await call(westHost, 'SET', 'a', 'west');
    await arrives(eastReader, 'a', 'east');
    expect(await call(westHost, 'GET', 'a')).toBe('west');
  });
};

const oom = "ReplyError: OOM command not allowed when used memory > 'maxmemory'.";
const busy = 'ReplyError: BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.';

/** Tests for the replies of a single unhealthy server, which both the model and a real server must pass. */
export const saysInCondition = (start: (condition: Condition) => Promise<LoneServer>): void => {
  test.each<[Condition, readonly (readonly [Word, unknown])[]]>([
    [
      { password: 's3' },
      [
        [['PING'], 'ReplyError: NOAUTH Authentication required.'],
        [['AUTH', 'wrong'], 'ReplyError: WRONGPASS invalid username-password pair or user is disabled.'],
        [['AUTH', 'default', 's3'], 'OK'],
      ],
    ],
    [
      { full: 'memory' },
      [
        [['SET', 'a', '1'], oom],
        [['GET', 'a'], null],
        [['DEL', 'a'], 0],
      ],
    ],
    [
      { busy: true },
      [
        [['PING'], busy],
        [['INFO', 'replication'], busy],
      ],
    ],
    [
      { slots: 'none' },
      [
        [['GET', 'a'], 'ReplyError: CLUSTERDOWN Hash slot not served'],
        [['CLUSTER', 'SLOTS'], []],
      ],
    ],
    [
      { slots: 'all' },
      [
        [['DEL', 'a', 'b'], "ReplyError: CROSSSLOT Keys in request don't hash to the same slot"],
        [
          ['CLUSTER', 'SLOTS'],
          [[0, 16_383, [expect.any(String), expect.any(Number), expect.stringMatching(/^[0-9a-f]{40}$/), []]]],
        ],
      ],
    ],
    [{ full: 'clients' }, [[['PING'], 'ReplyError: ERR max number of clients reached']]],
  ])('a server with %j answers like Redis', async (condition, answers) => {
    const { network, host, port, done, close } = await start(condition);
    try {
      for (const [[command, ...args], said] of answers) {
        const work = async () => (await network.open(nodeOf(host, port), targetOf(host, port))).call(command, ...args);
        expect([command, await done(outcomeOf(work()))]).toEqual([command, said]);
      }
    } finally {
      await close();
    }
  });
};
