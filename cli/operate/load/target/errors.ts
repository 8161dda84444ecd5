import { formatSize } from '../../../output/text.ts';
import { UsageError } from '../../../output/usage-error.ts';
import { findPrefix, formatPrefix } from '../key-names.ts';
import { enginesByVersion } from '../rdb/encodings.ts';
import type { RdbKey } from '../rdb/parser.ts';
import type { NodeState } from './node-state.ts';

const describeKeys = ({ name }: RdbKey): string => {
  const prefix = findPrefix(name);
  return prefix === '' ? 'some keys' : `some ${formatPrefix(prefix)} keys`;
};

const excludeRemedy = 'use another server, or leave them out with --exclude';

export const explainMissingModule = (node: string, key: RdbKey): UsageError =>
  new UsageError(`${describeKeys(key)} need a module that ${node} lacks (${key.moduleType}): ${excludeRemedy}`);

export const explainOldEngine = (node: string, key: RdbKey): UsageError =>
  new UsageError(
    `${node} cannot load ${describeKeys(key)} of type ${key.type}, which need ${enginesByVersion[key.encoding.version]}: ${excludeRemedy}`,
  );

export const explainMissingDatabase = (node: string, key: RdbKey): UsageError =>
  new UsageError(
    `${describeKeys(key)} would go into database ${key.db}, which ${node} lacks: choose the databases with --db, such as --db 0, or move one with --db SOURCE:0`,
  );

const memoryRemedy = 'give it more memory';

export const explainLowMemory = (node: string, { usedBytes, maxBytes = 0 }: NodeState): UsageError =>
  new UsageError(
    `${node} uses ${formatSize(usedBytes)} of ${formatSize(maxBytes)}, and the next key would leave too little free: ${memoryRemedy}`,
  );

export const explainFullNode = (node: string, { usedBytes, maxBytes = 0 }: NodeState): UsageError =>
  new UsageError(
    `${node} uses ${formatSize(usedBytes)} of ${formatSize(maxBytes)}, so even reading its values would evict keys: ${memoryRemedy}`,
  );

export const explainEviction = (node: string): UsageError =>
  new UsageError(`${node} has started to evict keys: ${memoryRemedy}`);

export const explainReplica = (node: string): UsageError =>
  new UsageError(`${node} is a replica: connect to the primary, or wait until a failover has finished`);

export const accessStrings = {
  load: '~* +restore +exists +select +info +cluster|slots',
  repair: '~* +@read +restore +eval +time +select +info +cluster|slots',
} as const;

/** How engines report that a script lacks a permission. */
const scriptDenial = /ACL failure in script|user executing the script can't/;

/** Explains an error reply, without the key names and values that it may quote. */
export const explainReply = (
  node: string,
  { command, error, accessString }: Record<'command' | 'error' | 'accessString', string>,
): UsageError => {
  // Before Redis 7, the error of a script's command follows its line number.
  const [code = ''] = error.replace(/^.*@user_script: ?\d+: -/, '').split(' ', 1);
  if (code === 'READONLY') return explainReplica(node);
  if (code === 'OOM') return new UsageError(`${node} is out of memory: ${memoryRemedy}`);
  if (code === 'NOPERM' || scriptDenial.test(error)) {
    const named = /to run the '([\w|]+)' command/.exec(error)?.[1]?.toUpperCase().replace('|', ' ');
    const commands = named ?? (code === 'NOPERM' ? command : "the commands of gdf's scripts");
    const action = /permissions to access/.test(error) ? `${commands} on these keys` : commands;
    return new UsageError(
      `this user may not run ${action} on ${node}: log in with --user, as a user that has ${accessString}`,
    );
  }
  if (code === 'CLUSTERDOWN')
    return new UsageError(`${node} keeps rejecting ${command} (${code}): wait until the cluster has recovered`);
  if (code === 'MOVED' || code === 'ASK')
    return new UsageError(`${node} no longer serves some of its slots (${code}): wait until the cluster is stable`);
  return new UsageError(`${node} rejected ${command}: ${error.replace(/,? ?(with args|['"`]).*/s, '').slice(0, 200)}`);
};
