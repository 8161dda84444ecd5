import { isDeepStrictEqual } from 'node:util';
import type { Config } from '../../../functions/contract/config.ts';

/** Compares a deployed configuration with the file. All functions are pure. */

export interface SettingChange {
  /** The path in the file, such as `backups.catalog.keep`. */
  readonly setting: string;
  /** Undefined if the setting is not set, and has no default. */
  readonly from: unknown;
  readonly to: unknown;
}

export const listSettingChanges = (deployed: Config | undefined, file: Config): readonly SettingChange[] =>
  deployed ? compare([], { from: withBackups(deployed), to: withBackups(file) }) : [];

export const formatSettingChange = (change: SettingChange): string => `${change.setting}: ${describeChange(change)}`;

/** The first and the last cache under `backups` are then listed by name, like any other. */
const withBackups = (config: Config): Config => ({ ...config, backups: config.backups ?? {} });

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const compare = (path: readonly string[], { from, to }: Omit<SettingChange, 'setting'>): readonly SettingChange[] => {
  if (!isObject(from) || !isObject(to))
    return isDeepStrictEqual(from, to) ? [] : [{ setting: path.join('.'), from, to }];
  const [before, after] = [new Map(Object.entries(from)), new Map(Object.entries(to))];
  return Object.keys({ ...from, ...to }).flatMap((key) =>
    compare([...path, key], { from: before.get(key), to: after.get(key) }),
  );
};

const describeChange = ({ setting, from, to }: SettingChange): string => {
  const isCache = /^(datastores|backups)\.[^.]+$/.test(setting);
  if (isCache) return to === undefined ? 'removed' : 'added';
  const items = Array.isArray(from) && Array.isArray(to) ? describeItems(from, to) : '';
  return items || `${formatValue(from)} → ${formatValue(to)}`;
};

/** A list can have 100 services. Empty unless the lists are long and have different items. */
const describeItems = (from: readonly unknown[], to: readonly unknown[]): string => {
  const [before, after] = [from.map(formatValue), to.map(formatValue)];
  if ([...before, ...after].join().length <= 80) return '';
  return [
    ...before.filter((item) => !after.includes(item)).map((item) => `removed ${item}`),
    ...after.filter((item) => !before.includes(item)).map((item) => `added ${item}`),
  ].join(', ');
};

const formatValue = (value: unknown): string => JSON.stringify(value) ?? 'not set';
