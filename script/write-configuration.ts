import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import { Config } from '../functions/contract/config.ts';
import { minLossLimitSeconds } from '../functions/contract/policy.ts';
import { Region } from '../functions/contract/region.ts';

/*
 * `node script/write-configuration.ts` writes the generated parts of docs/configuration.md. Types, defaults and ranges
 * come from the schemas, and descriptions come from the comments on `ConfigInput`.
 */

type Schema = z.core.JSONSchema.JSONSchema;

export interface Setting {
  readonly name: string;
  /** The type in config-input.ts that declares the setting. */
  readonly owner: string;
  readonly schema: Schema;
  readonly isRequired: boolean;
  readonly sentences: string;
  /** The text after `@default` in the comment. */
  readonly statedDefault: string | undefined;
  readonly children: readonly Setting[];
}

export const pageFile = path.join(import.meta.dirname, '../docs/configuration.md');
const declarations = readFileSync(path.join(import.meta.dirname, '../functions/contract/config-input.ts'), 'utf8');

/** Returns the top-level settings with their children. Throws if a setting in the schemas has no comment. */
export const settings = (): readonly Setting[] => listSettings('ConfigInput', z.toJSONSchema(Config, { io: 'input' }));

/** Returns a setting and all its descendants. */
export const withChildren = (setting: Setting): readonly Setting[] => [
  setting,
  ...setting.children.flatMap(withChildren),
];

/** Returns the page with a regenerated table after each `<!-- settings of Type -->`. */
export const rewritten = (page: string): string => {
  const all = settings().flatMap(withChildren);
  // Some types are used in two places.
  const unique = [...new Map(all.map((setting) => [`${setting.owner}.${setting.name}`, setting])).values()];
  const sections = [...page.matchAll(/^## (.+)\n(?:(?!## ).*\n)*?<!-- settings of (\w+) -->/gm)];
  const headings = new Map(sections.map(([, heading = '', type = '']) => [type, heading]));
  const buildTable = (type: string): string =>
    ['| setting | type | default | meaning |', '|---|---|---|---|']
      .concat(unique.filter(({ owner }) => owner === type).flatMap((setting) => buildRows(setting, headings)))
      .join('\n');
  return page.replace(
    /(<!-- settings of (\w+) -->\n)(?:\|.*\n)*/g,
    (_, marker, type) => `${marker}${buildTable(type)}\n`,
  );
};

/** Formats a value as users would write it in TypeScript. */
export const literal = (value: unknown): string =>
  JSON.stringify(value)
    .replace(/"(\w+)":/g, '$1: ')
    .replace(/^\{(.+)\}$/, '{ $1 }')
    .replaceAll('"', "'");

const listSettings = (owner: string, { properties = {}, required = [] }: Schema): readonly Setting[] => {
  const [, body = ''] = new RegExp(`type ${owner} = \\{$(.*?)^\\};`, 'ms').exec(declarations) ?? [];
  const members = [...body.matchAll(/\/\*\*(.*?)\*\/\s*(\w+)\??: (.*?);/gs)];
  return Object.entries(properties).map(([name, property]) => {
    const [, comment, , type = ''] = members.find(([, , member]) => member === name) ?? [];
    if (comment === undefined) throw new Error(`config-input.ts: add ${name} to ${owner}, with a comment`);
    const [sentences = '', statedDefault] = comment
      .replace(/\s*\n\s*\*?\s*/g, ' ')
      .trim()
      .split(' @default ');
    const schema = toSchema(property);
    const types = type.match(/\w+Input/g) ?? [];
    const children = listSubschemas(schema)
      .filter((part) => part.properties)
      .flatMap((part, index) => listSettings(types[index] ?? `a dedicated type for ${name}`, part));
    return { name, owner, schema, isRequired: required.includes(name), sentences, statedDefault, children };
  });
};

const toSchema = (part: unknown): Schema => (typeof part === 'object' ? { ...part } : {});

/** Lists a schema and its alternatives, items, keys and values, but not an object's properties. */
const listSubschemas = (schema: Schema): readonly Schema[] => [
  schema,
  ...[...(schema.anyOf ?? []), schema.items, schema.propertyNames, schema.additionalProperties]
    .filter((part) => typeof part === 'object')
    .flatMap((part) => listSubschemas(toSchema(part))),
];

/** Builds a setting's row, followed by its children's rows unless their type has its own section. */
const buildRows = (setting: Setting, headings: ReadonlyMap<string, string>, prefix = ''): readonly string[] => {
  const { name, schema, sentences, children } = setting;
  const heading = headings.get(children[0]?.owner ?? '');
  const object = heading ? `[object](#${heading.toLowerCase().replaceAll(' ', '-')})` : 'object';
  const type = [schema.enum ? '' : formatType(schema, object), formatRange(setting)].filter(Boolean).join(', ');
  const cells = [`\`${prefix}${name}\``, type, formatDefault(setting), sentences];
  const below = heading ? [] : children.flatMap((child) => buildRows(child, headings, `${prefix}${name}.`));
  return [`| ${cells.join(' | ')} |`, ...below];
};

const formatType = (schema: Schema, object: string): string => {
  if (schema.anyOf) return [...new Set(schema.anyOf.map((each) => formatType(toSchema(each), object)))].join(' or ');
  if (schema.const !== undefined) return `\`${literal(schema.const)}\``;
  if (schema.items) return `${formatType(toSchema(schema.items), object)} list`;
  if (schema.propertyNames)
    return `${formatType(toSchema(schema.additionalProperties), object)} by ${isRegion(schema.propertyNames) ? 'Region' : 'name'}`;
  if (isRegion(schema)) return 'Region';
  return schema.properties ? object : String(schema.type);
};

const isRegion = (part: unknown): boolean => toSchema(part).pattern === z.toJSONSchema(Region).pattern;

const formatDefault = ({ schema, isRequired, statedDefault }: Setting): string => {
  if (isRequired) return 'required';
  const isLiteral = schema.default !== undefined || schema.type === 'boolean' || schema.enum?.includes(false);
  return isLiteral ? `\`${statedDefault}\`` : (statedDefault ?? 'none');
};

const formatRange = ({ name, schema }: Setting): string => {
  // The minimum for `lossLimit` depends on the profile, so it is not in the setting's own schema.
  const { economy, fast } = minLossLimitSeconds;
  if (name === 'lossLimit') return `${economy} to ${schema.maximum}; from ${fast} with \`'fast'\``;
  if (isRegion(schema) || isRegion(schema.propertyNames)) return '';
  return [
    ...(schema.enum ?? []).map((value) => `\`${literal(value)}\``),
    ...between([schema.minimum, schema.maximum], ''),
    ...between([schema.minLength, schema.maxLength], ' characters'),
    ...between([schema.minItems, schema.maxItems], ' items'),
    ...between([undefined, toSchema(schema.propertyNames).maxLength], ' characters in a name'),
  ].join(', ');
};

const between = ([min, max]: readonly [number | undefined, number | undefined], unit: string): readonly string[] => {
  if (max === undefined) return min === undefined ? [] : [min === 1 ? 'not empty' : `${min} or more${unit}`];
  if (min === max) return [`exactly ${max}`];
  return [min === undefined ? `at most ${max}${unit}` : `${min} to ${max}${unit}`];
};

if (import.meta.main) writeFileSync(pageFile, rewritten(readFileSync(pageFile, 'utf8')));
