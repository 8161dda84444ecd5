import type { Cluster } from './cluster.ts';
import type { Node } from './node.ts';
import { noId } from './stream.ts';

/** `INFO replication` as Redis 7.0 writes it (src/server.c, genRedisInfoString). */
export const replicationSection = (node: Node, now: number, backlogBytes: number): string => {
  const { stream } = node;
  const isMaster = node.shownRole === 'master';
  const copies = [...node.copies];
  const started = stream.offset > 0;
  const lines = [
    '# Replication',
    `role:${node.shownRole}`,
    ...(isMaster ? [] : masterLines(node, now)),
    `connected_slaves:${copies.length}`,
    ...copies.map(
      (link, index) =>
        `slave${index}:ip=${link.owner.ip},port=${link.owner.cluster.port},state=online,offset=${link.position},lag=${seconds(now - link.silentSince(now))}`,
    ),
    'master_failover_state:no-failover',
    `master_replid:${stream.id}`,
    `master_replid2:${stream.formerId}`,
    `master_repl_offset:${node.shownOffset}`,
    `second_repl_offset:${stream.formerId === noId ? -1 : stream.formerEnd}`,
    `repl_backlog_active:${started ? 1 : 0}`,
    `repl_backlog_size:${backlogBytes}`,
    `repl_backlog_first_byte_offset:${started ? stream.first + 1 : 0}`,
    `repl_backlog_histlen:${started ? stream.offset - stream.first : 0}`,
  ];
  return `${lines.join('\r\n')}\r\n`;
};

/** The part of `INFO server` that identifies the engine and its process. */
export const serverSection = ({ id, starts, ailments }: Node): string =>
  ['# Server', `redis_version:${ailments.has('old-engine') ? '6.0.16' : '7.0.15'}`, `run_id:${id}.${starts}`, ''].join(
    '\r\n',
  );

/** The part of `INFO memory` that limits a pause. */
export const memorySection = ({ usedMemory }: Node): string =>
  ['# Memory', `used_memory:${usedMemory}`, `maxmemory:${2 ** 26}`, ''].join('\r\n');

/** The part of `INFO clients` that limits a pause. */
export const clientsSection = ({ connections }: Node): string =>
  ['# Clients', `connected_clients:${connections.size}`, 'maxclients:65000', ''].join('\r\n');

/** The part of `INFO commandstats` that counts calls. */
export const commandStatsSection = ({ calls }: Node): string =>
  ['# Commandstats', ...[...calls].map(([name, count]) => `cmdstat_${name}:calls=${count},usec=0`), ''].join('\r\n');

/** The part of `INFO persistence` that counts changes. */
export const persistenceSection = ({ changes }: Node): string =>
  ['# Persistence', `rdb_changes_since_last_save:${changes}`, 'rdb_last_save_time:0', ''].join('\r\n');

/**
 * `INFO keyspace`, which lists no empty database. Redis estimates `avg_ttl` while it looks for expired keys, and a replica
 * does not look. The model's average is exact.
 */
export const keyspaceSection = ({ data: { size, expiries }, role }: Node, now: number): string => {
  const left = role === 'master' ? expiries.filter((at) => at > now).map((at) => at - now) : [];
  const average = Math.round(left.reduce((sum, ms) => sum + ms, 0) / Math.max(1, left.length));
  const databases = size > 0 ? [`db0:keys=${size},expires=${expiries.length},avg_ttl=${average}`] : [];
  return ['# Keyspace', ...databases, ''].join('\r\n');
};

const masterLines = (node: Node, now: number): string[] => {
  const { state, lastHeard, downSince } = node.link;
  const up = state === 'up';
  const source = node.upstream;
  return [
    `master_host:${source?.host ?? node.host}`,
    `master_port:${source?.cluster.port ?? node.cluster.port}`,
    `master_link_status:${up ? 'up' : 'down'}`,
    `master_last_io_seconds_ago:${up ? seconds(now - lastHeard) : -1}`,
    'master_sync_in_progress:0',
    `slave_read_repl_offset:${node.stream.offset}`,
    `slave_repl_offset:${node.shownOffset}`,
    ...(up ? [] : [`master_link_down_since_seconds:${downSince === undefined ? -1 : seconds(now - downSince)}`]),
    'slave_priority:100',
    'slave_read_only:1',
    'replica_announced:1',
  ];
};

/** The answer of `ROLE`, as ioredis hands it over. */
export const roleReply = (node: Node): unknown => {
  const { stream, link } = node;
  if (node.shownRole === 'master')
    return [
      'master',
      stream.offset,
      [...node.copies].map(({ owner, position }) => [owner.ip, String(owner.cluster.port), String(position)]),
    ];
  const source = node.upstream;
  const state = { up: 'connected', down: 'connect' }[link.state];
  const offset = link.state === 'up' ? stream.offset : -1;
  return ['slave', source?.host ?? node.host, source?.cluster.port ?? node.cluster.port, state, offset];
};

const seconds = (ms: number): number => Math.max(0, Math.floor(ms / 1000));

/**
 * The answer of `CLUSTER SLOTS`. It lists the primary nodes of this Region's cluster, even if they replicate another
 * Region. ElastiCache gives host names with TLS, and IP addresses without it. https://valkey.io/commands/cluster-slots/
 */
export const slotsReply = (cluster: Cluster): unknown =>
  cluster.shards
    .filter(({ leader }) => !leader.ailments.has('no-slots'))
    .map(({ first, last, nodes, leader }) => [
      first,
      last,
      ...[leader, ...nodes.filter((node) => node !== leader)].map(entryOf),
    ]);

const entryOf = (node: Node): unknown => [addressOf(node), node.cluster.port, nodeId(node), []];

/** The address of a node in the answers of its cluster. */
export const addressOf = (node: Node): string => (node.cluster.spec.tls ? node.host : node.ip);

/** 40 hexadecimal digits, which never change for a node. */
const nodeId = (node: Node): string => Buffer.from(node.ip).toString('hex').padEnd(40, '0').slice(0, 40);
