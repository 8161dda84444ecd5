import { getEndpointNames } from '../../../sandbox/aws/services/elasticache/names.ts';
import { buildServerlessInfo } from '../../../sandbox/redis/serverless-info.ts';
import type { Node } from './node.ts';
import { refusals, replyError } from './refusals.ts';
import {
  clientsSection,
  commandStatsSection,
  keyspaceSection,
  memorySection,
  persistenceSection,
  replicationSection,
  roleReply,
  serverSection,
  slotsReply,
} from './replies.ts';

interface Running {
  readonly node: Node;
  readonly args: readonly string[];
  readonly now: number;
  readonly random: () => number;
  readonly backlogBytes: number;
}

/** A Redis 7 command, with the flags that `COMMAND INFO` reports. */
export interface Command {
  /** The number of words, including the name. A negative number is a minimum. */
  readonly arity: number;
  readonly write?: true;
  readonly readOnly?: true;
  /** Rejected while the server is out of memory. */
  readonly denyOom?: true;
  /** Allowed while the dataset is loading. */
  readonly loading?: true;
  /** Allowed while a script is running. */
  readonly allowBusy?: true;
  readonly noAuth?: true;
  /** Which of the arguments are keys. */
  readonly keys?: 'first' | 'all';
  readonly run: (running: Running) => unknown;
}

const time = ({ node, args, now }: Running, unit: number): number => {
  const expiry = node.data.expiry(args[0] ?? '', now);
  if (expiry === undefined) return -2;
  return expiry === Number.POSITIVE_INFINITY ? -1 : Math.round((expiry - now) / unit);
};

const deleteKeys = ({ node, args, now }: Running): number => {
  const present = [...new Set(args)].filter((key) => node.data.expiry(key, now) !== undefined);
  if (present.length > 0) node.write({ kind: 'delete', keys: present });
  return present.length;
};

const info = ({ node, args, now, random, backlogBytes }: Running): string => {
  if (node.ailments.has('garbled-info')) return garbage(random);
  const [section = 'default'] = args;
  const { spec } = node.cluster;
  if (spec.kind === 'serverless') return buildServerlessInfo(String(getEndpointNames(spec).configuration), section);
  if (section.toLowerCase() === 'server') return serverSection(node);
  if (section.toLowerCase() === 'persistence') return persistenceSection(node);
  if (section.toLowerCase() === 'memory') return memorySection(node);
  if (section.toLowerCase() === 'clients') return clientsSection(node);
  if (section.toLowerCase() === 'commandstats') return commandStatsSection(node);
  if (section.toLowerCase() === 'keyspace') return keyspaceSection(node, now);
  if (!['replication', 'default', 'all', 'everything'].includes(section.toLowerCase())) return '';
  return replicationSection(node, now, backlogBytes);
};

/** `CLIENT PAUSE ms WRITE` and `CLIENT UNPAUSE`. */
const client = ({ node, args, now }: Running): 'OK' => {
  const [word = '', ms = '', mode = 'ALL'] = args;
  if (word.toUpperCase() === 'UNPAUSE') node.pauseUntil(now);
  else if (word.toUpperCase() === 'PAUSE' && /^\d{1,15}$/.test(ms) && mode.toUpperCase() === 'WRITE')
    node.pauseUntil(now + Number(ms));
  else throw replyError(refusals.syntax);
  return 'OK';
};

/** Data that a broken server or a middlebox might send. */
export const garbage = (random: () => number): string => {
  const letters = 'role:\u0000\r\n\u001b[31mmaster=slave;{"x"}\ufffd0123456789:';
  return Array.from({ length: 200 }, () => letters.charAt(Math.floor(random() * letters.length))).join('');
};

/** The commands that `TouchCache`, applications and tests send. Any other is an unknown command. */
export const commands: ReadonlyMap<string, Command> = new Map<string, Command>([
  ['PING', { arity: -1, run: ({ args }) => args[0] ?? 'PONG' }],
  ['INFO', { arity: -1, loading: true, run: info }],
  ['CLIENT', { arity: -2, loading: true, run: client }],
  ['ROLE', { arity: 1, loading: true, run: ({ node }) => roleReply(node) }],
  [
    'GET',
    {
      arity: 2,
      readOnly: true,
      keys: 'first',
      run: ({ node, args, now }) => node.data.get(args[0] ?? '', now) ?? null,
    },
  ],
  ['PTTL', { arity: 2, readOnly: true, keys: 'first', run: (running) => time(running, 1) }],
  ['TTL', { arity: 2, readOnly: true, keys: 'first', run: (running) => time(running, 1000) }],
  ['SET', { arity: -3, write: true, denyOom: true, keys: 'first', run: (running) => setKey(running) }],
  ['DEL', { arity: -2, write: true, keys: 'all', run: deleteKeys }],
  ['DBSIZE', { arity: 1, readOnly: true, run: ({ node }) => node.data.size }],
  [
    'CLUSTER SLOTS',
    {
      arity: 2,
      run: ({ node }) => {
        if (!node.cluster.cluster && !node.cluster.spec.isCompatible) throw replyError(refusals.noCluster);
        return slotsReply(node.cluster);
      },
    },
  ],
]);

interface SetOptions {
  expiresAt: number | undefined;
  only: 'NX' | 'XX' | undefined;
}

/** `SET key value [NX | XX] [EX seconds | PX milliseconds]`. */
const setKey = ({ node, args, now }: Running): 'OK' | null => {
  const [key = '', value = '', ...rest] = args;
  const { expiresAt, only } = optionsOf(rest, now);
  const present = node.data.expiry(key, now) !== undefined;
  if ((only === 'NX' && present) || (only === 'XX' && !present)) return null;
  node.write({ kind: 'set', key, value, expiresAt });
  return 'OK';
};

const optionsOf = (words: readonly string[], now: number): SetOptions => {
  const options: SetOptions = { expiresAt: undefined, only: undefined };
  for (let index = 0; index < words.length; index += 1) {
    const word = words[index]?.toUpperCase();
    if ((word === 'NX' || word === 'XX') && options.only === undefined) options.only = word;
    else if ((word === 'EX' || word === 'PX') && options.expiresAt === undefined && index + 1 < words.length) {
      index += 1;
      options.expiresAt = now + lifetime(words[index] ?? '', word === 'EX' ? 1000 : 1);
    } else throw replyError(refusals.syntax);
  }
  return options;
};

const lifetime = (word: string, unit: number): number => {
  if (!/^-?\d{1,18}$/.test(word)) throw replyError(refusals.notInteger);
  const ms = Number(word) * unit;
  if (ms <= 0 || ms > Number.MAX_SAFE_INTEGER) throw replyError(refusals.invalidExpiry);
  return ms;
};
