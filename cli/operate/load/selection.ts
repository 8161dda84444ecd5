import { timestampKey } from '../../../functions/shared/replication-info.ts';
import { shellQuote } from '../../output/text.ts';
import { UsageError } from '../../output/usage-error.ts';
import type { RdbKey } from './rdb/parser.ts';

export interface SelectionOptions {
  readonly match?: readonly string[] | undefined;
  readonly exclude?: readonly string[] | undefined;
  readonly include?: readonly string[] | undefined;
  readonly db?: readonly string[] | undefined;
}

/** What the user has chosen. */
export interface Selection {
  /** Whether a name passes `--match` and `--exclude`. */
  readonly isSelected: (name: string) => boolean;
  /** Whether a key is loaded even if it seems to be a library's. Undefined without `--include`. */
  readonly isIncluded: ((name: string) => boolean) | undefined;
  /** The target's database for each chosen one. Undefined without `--db`, when every key keeps its database. */
  readonly databases: ReadonlyMap<number, number> | undefined;
  /** Each pattern by itself, with its option as the user would type it. */
  readonly patterns: readonly { readonly flag: string; readonly option: string; readonly regExp: RegExp }[];
  /** A name can be a login token, so one is printed only if the user has asked for names with `--match`. */
  readonly showsNames: boolean;
}

/** These keys are never loaded. An old `failover:primary` would send clients to the wrong Region. Pure. */
export const isInternalKey = (name: string): boolean => name.startsWith('failover:') || name === timestampKey;

/** Throws `UsageError` for an invalid option. Pure. */
export const parseSelection = ({ match, exclude, include, db }: SelectionOptions): Selection => {
  const [matched, excluded] = [match && compile('--match', match), exclude && compile('--exclude', exclude)];
  const included = include && compile('--include', include);
  return {
    isSelected: (name) => (matched?.test(name) ?? true) && !excluded?.test(name),
    isIncluded: included && ((name) => included.test(name)),
    databases: db && parseDatabases(db),
    patterns: Object.entries({ '--match': match, '--exclude': exclude, '--include': include }).flatMap(
      ([name, patterns = []]) =>
        patterns.map((each) => ({ flag: name, option: `${name} ${shellQuote(each)}`, regExp: compile(name, [each]) })),
    ),
    showsNames: match !== undefined,
  };
};

/** Returns the database that a backup's database is loaded into, or undefined if it was not chosen. Pure. */
export const getTargetDb = ({ databases }: Selection, db: number): number | undefined =>
  databases ? databases.get(db) : db;

/** Moves a batch of chosen keys, which share a database, to the target's database. Pure. */
export const toTargetKeys = <Key extends RdbKey>(selection: Selection, keys: readonly Key[]): readonly Key[] => {
  const db = keys[0] && getTargetDb(selection, keys[0].db);
  return db === undefined || db === keys[0]?.db ? keys : keys.map((key) => ({ ...key, db }));
};

const parseDatabases = (values: readonly string[]): ReadonlyMap<number, number> => {
  const databases = new Map<number, number>();
  for (const value of values) {
    const [, from, to = from] = /^(\d{1,9})(?::(\d{1,9}))?$/.exec(value.trim()) ?? [];
    if (from === undefined)
      throw new UsageError('--db: expected a number, or SOURCE:TARGET such as 1:0. For several, repeat the option');
    const [source, target] = [Number(from), Number(to)];
    if ((databases.get(source) ?? target) !== target)
      throw new UsageError(`--db gives database ${source} two targets: run one load for each`);
    const [other] = [...databases].find((entry) => entry[0] !== source && entry[1] === target) ?? [];
    if (other !== undefined)
      throw new UsageError(
        `--db loads both ${other} and ${source} into database ${target}, where equal names would collide: run one load for each, the more important one first`,
      );
    databases.set(source, target);
  }
  return databases;
};

/** Patterns mean the same as for `SCAN`, so they match bytes. https://valkey.io/commands/keys/ */
const compile = (option: string, patterns: readonly string[]): RegExp => {
  const sources = patterns.map((pattern) => {
    const tokens: string[] = Buffer.from(pattern).toString('latin1').match(tokenPattern) ?? [];
    if (tokens.length === 0) throw new UsageError(`${option} is empty: specify a pattern such as 'sess:*'`);
    if (tokens.includes('[')) throw new UsageError(`${option} ${pattern} has no closing ]: write \\[ for a literal [`);
    return tokens.map(translateToken).join('');
  });
  return new RegExp(`^(?:${sources.join('|')})$`, 's');
};

const tokenPattern = /\*+|\[(?:\\.|[^\]\\])*\]|\\?./gs;

const translateToken = (token: string): string => {
  if (token.startsWith('*')) return '.*';
  if (token === '?') return '.';
  if (!token.startsWith('[')) return toLiteral(token);
  const opening = token.startsWith('[^') ? '[^' : '[';
  const members = token
    .slice(opening.length, -1)
    .replace(/\\.|(.)-(.)|./gs, (member, from?: string, to?: string) =>
      from && to ? [from, to].sort().map(toLiteral).join('-') : toLiteral(member),
    );
  return `${opening}${members}]`;
};

/** Takes one character, with or without a backslash. */
const toLiteral = (token: string): string => `\\x${Buffer.from(token.slice(-1), 'latin1').toString('hex')}`;
