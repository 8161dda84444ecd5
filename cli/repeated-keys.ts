import { parse, parseExpression } from '@babel/parser';
import { dottedPath, type Problem } from '../functions/contract/config-problem.ts';

/** The fields of a syntax tree node that this module reads. */
interface Node {
  readonly type?: string;
  readonly properties?: readonly Node[];
  readonly elements?: readonly unknown[];
  readonly key?: { readonly type: string; readonly name?: string; readonly value?: unknown };
  readonly computed?: boolean;
  readonly loc?: { readonly start: { readonly line: number } };
}

/**
 * Returns a message for each key that appears more than once in the same object. This must work on the source text,
 * because the parsed value no longer shows duplicates. Returns nothing if the text cannot be parsed, because the loader
 * reports that error.
 */
export const repeatedKeys = (text: string, { isJson }: { readonly isJson: boolean }): readonly string[] => {
  try {
    const tree = (isJson ? parseExpression : parse)(text, {
      sourceType: 'unambiguous',
      plugins: ['typescript'],
      errorRecovery: true,
      attachComment: false,
    });
    return repeatedIn(tree, []);
  } catch {
    return [];
  }
};

const repeatedIn = (value: unknown, path: Problem['path']): readonly string[] => {
  if (typeof value !== 'object' || value === null) return [];
  const { type, properties = [], elements = [] }: Node = value;
  if (type === 'ArrayExpression') return elements.flatMap((item, index) => repeatedIn(item, [...path, index]));
  if (type !== 'ObjectExpression') return Object.values(value).flatMap((child) => repeatedIn(child, path));
  return [...Map.groupBy(properties, keyOf)].flatMap(([key, written]) => {
    if (key === undefined) return repeatedIn(written, path);
    const inner = repeatedIn(written, [...path, key]);
    return written.length > 1 ? [sentence([...path, key], written), ...inner] : inner;
  });
};

/**
 * Returns undefined for a spread, whose keys are overridden intentionally, and for a key that is known only at run
 * time.
 */
const keyOf = ({ type, key, computed }: Node): string | undefined => {
  if (type !== 'ObjectProperty') return undefined;
  if (key?.type === 'Identifier') return computed ? `[${key.name}]` : key.name;
  return key?.type === 'StringLiteral' ? String(key.value) : undefined;
};

const sentence = (path: Problem['path'], written: readonly Node[]): string => {
  const [first, last] = [written.at(0), written.at(-1)].map((each) => each?.loc?.start.line);
  const times = written.length === 2 ? 'twice' : `${written.length} times`;
  const where = first === last ? `on line ${last}` : `first on line ${first} and last on line ${last}`;
  return `${dottedPath(path)} appears ${times}, ${where}. Only the last one is used. Rename or remove the others.`;
};
