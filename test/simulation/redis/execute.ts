import { isTokenFor } from '../../../sandbox/redis/iam-auth.ts';
import { slotOfKey } from './cluster.ts';
import { type Command, commands } from './commands.ts';
import type { Node } from './node.ts';
import { moved, noPermission, refusals, replyError, unknownCommand, wrongArity } from './refusals.ts';
import { addressOf } from './replies.ts';
import type { Surroundings } from './surroundings.ts';
import { type Asked as Question, type Transaction, transacted } from './transaction.ts';

/** The server-side state of one connection. */
export interface Session {
  authenticated: boolean;
  transaction: Transaction | undefined;
  /** The place of the client, for the history. */
  readonly from: string;
  /** Closes the node's other connections, and returns their number. */
  readonly closeOthers: () => number;
}

interface Asked extends Question {
  readonly session: Session;
}

/** Executes one command as a running server does. Returns the reply, or throws the error reply. */
export const execute = (node: Node, { session, ...asked }: Asked, around: Surroundings): unknown =>
  transacted(session, asked, {
    check: ({ name, args }) => refuse(node, { ...find(name, args), session }),
    run: (one) => executeOne(node, { ...one, session }, around),
  });

/** Whether a write pause blocks the command. */
export const isWrite = ({ name, args }: Question, { transaction }: Session): boolean => {
  if (name === 'EXEC') return transaction?.queue.some((queued) => commands.get(queued.name)?.write) ?? false;
  return !transaction && args.length > 0 && commands.get(name)?.write === true;
};

const executeOne = (node: Node, asked: Asked, around: Surroundings): unknown => {
  const name = asked.name.toUpperCase();
  if (node.refusal !== undefined) throw replyError(node.refusal);
  if (name === 'AUTH') return authenticate(node, asked);
  if (name === 'CLIENT' && asked.args[0]?.toUpperCase() === 'KILL') return killClients(node, asked, around);
  const now = around.clock.now();
  const { command, called, args } = find(asked.name, asked.args);
  const note = command.write ? noteOf(node, { called, args, session: asked.session }, around) : undefined;
  try {
    refuse(node, { command, called, args, session: asked.session });
    if (node.role === 'master') node.expire(now);
    const { random, times } = around;
    const reply = command.run({ node, args, now, random, backlogBytes: times.replBacklogBytes });
    if (command.readOnly) node.reads += 1;
    node.countCall(called);
    note?.('OK');
    return reply;
  } catch (error) {
    note?.(error instanceof Error ? (error.message.split(' ', 1)[0] ?? '') : 'ERR');
    throw error;
  }
};

interface Found {
  readonly command: Command;
  /** The name of the command in error replies. */
  readonly called: string;
  readonly args: readonly string[];
}

const find = (asked: string, args: readonly string[]): Found => {
  const name = asked.toUpperCase();
  const isCluster = name === 'CLUSTER' && args.length > 0;
  const whole = isCluster ? `CLUSTER ${String(args[0]).toUpperCase()}` : name;
  const command = commands.get(whole);
  if (name === 'CLUSTER' && !isCluster) throw replyError(wrongArity('cluster'));
  if (!command && isCluster) throw replyError(`ERR unknown subcommand '${args[0]}'. Try CLUSTER HELP.`);
  if (!command) throw replyError(unknownCommand(asked, args));
  const words = args.length + 1;
  const called = whole.toLowerCase().replace(' ', '|');
  if (command.arity > 0 ? words !== command.arity : words < -command.arity) throw replyError(wrongArity(called));
  return { command, called, args: isCluster ? args.slice(1) : args };
};

/** The checks before a command, in the order of `processCommand` (src/server.c of Redis 7). */
const refuse = (node: Node, { command, called, args, session }: Found & { session: Session }): void => {
  const { ailments, cluster } = node;
  const isWrite = command.write === true;
  if (cluster.password !== undefined && !session.authenticated && !command.noAuth) throw replyError(refusals.noAuth);
  const isForbidden =
    (ailments.has('no-permission') && isWrite) ||
    ((ailments.has('no-pause') || cluster.spec.kind === 'serverless') && called === 'client') ||
    ((ailments.has('no-kill') || cluster.spec.kind === 'serverless') && called === 'client|kill') ||
    (ailments.has('no-info') && ['info', 'role'].includes(called));
  if (isForbidden) throw replyError(noPermission(called));
  if (cluster.cluster && command.keys) redirect(node, command.keys === 'all' ? args : args.slice(0, 1));
  if (ailments.has('log-behind') && isWrite) throw replyError(refusals.clusterDown);
  if (ailments.has('oom') && command.denyOom) throw replyError(refusals.oom);
  if (ailments.has('misconf') && isWrite && node.role === 'master') throw replyError(refusals.misconf);
  if (isWrite && node.lacksReplicas) throw replyError(refusals.noReplicas);
  if ((ailments.has('readonly') || node.role === 'slave') && isWrite) throw replyError(refusals.readonly);
  if (ailments.has('loading') && !command.loading) throw replyError(refusals.loading);
  if (ailments.has('busy') && !command.allowBusy) throw replyError(refusals.busy);
};

/**
 * Redirects the client to another node, if the keys are in another shard or this node is not the primary node of its
 * shard.
 */
const redirect = (node: Node, args: readonly string[]): void => {
  const [slot = 0, ...others] = args.map(slotOfKey);
  if (others.some((other) => other !== slot)) throw replyError(refusals.crossSlot);
  if (node.ailments.has('cluster-down')) throw replyError(refusals.clusterDown);
  if (node.ailments.has('no-slots')) throw replyError(refusals.noSlot);
  const { leader } = node.cluster.shardOf(slot);
  if (leader !== node) throw replyError(moved(slot, { host: addressOf(leader), port: node.cluster.port }));
};

/** `CLIENT KILL TYPE normal | pubsub`. The model has no subscribers, and a replica is not among a node's connections. */
const killClients = (node: Node, { args, session }: Asked, around: Surroundings): number => {
  refuse(node, { ...find('CLIENT', args), called: 'client|kill', session });
  const [, filter, type, ...others] = args.map((word) => word.toLowerCase());
  if (filter !== 'type' || (type !== 'normal' && type !== 'pubsub') || others.length > 0)
    throw replyError(refusals.syntax);
  if (type === 'pubsub') return 0;
  const { region, id } = node.cluster;
  around.history.append({
    kind: 'effect',
    region,
    name: 'redis:ClientsKilled',
    detail: { cluster: id, node: node.id },
  });
  return session.closeOthers();
};

const authenticate = (node: Node, { args, session }: Asked): 'OK' => {
  const { password } = node.cluster;
  const [given, username] = [args.at(-1), args.length > 1 ? args[0] : undefined];
  if (args.length === 0) throw replyError(wrongArity('auth'));
  if (args.length > 2) throw replyError(refusals.syntax);
  if (password === undefined && username === undefined) throw replyError(refusals.noPasswordSet);
  // A user without a password accepts every password.
  if (password !== undefined && given !== password && !isTokenFor(node.cluster.spec, given ?? ''))
    throw replyError(refusals.wrongPassword);
  session.authenticated = true;
  return 'OK';
};

const noteOf =
  (node: Node, { called, args, session }: Omit<Found, 'command'> & { session: Session }, around: Surroundings) =>
  (outcome: string): void =>
    around.history.append({
      kind: 'redis',
      region: node.cluster.region,
      name: called.toUpperCase(),
      detail: {
        node: node.id,
        cluster: node.cluster.id,
        shard: node.shard,
        key: args[0],
        outcome,
        client: session.from,
      },
    });
