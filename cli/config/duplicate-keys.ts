import { parse, parseExpression } from '@babel/parser';
import { type ConfigProblem, formatConfigPath } from '../../functions/contract/config-problem.ts';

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
export const findDuplicateKeys = (text: string, { isJson }: { readonly isJson: boolean }): readonly string[] => {
  try {
    const tree = (isJson ? parseExpression : parse)(text, {
      sourceType: 'unambiguous',
      plugins: ['typescript'],
      errorRecovery: true,
      attachComment: false,
    });
    return findInNode(tree, []);
  } catch {
    return [];
  }
};

const findInNode = (value: unknown, path: ConfigProblem['path']): readonly string[] => {
  if (typeof value !== 'object' || value === null) return [];
  const { type, properties = [], elements = [] }: Node = value;
  if (type === 'ArrayExpression') return elements.flatMap((item, index) => findInNode(item, [...path, index]));
  if (type !== 'ObjectExpression') return Object.values(value).flatMap((child) => findInNode(child, path));
  return [...Map.groupBy(properties, getKey)].flatMap(([key, occurrences]) => {
    if (key === undefined) return findInNode(occurrences, path);
    const nestedDuplicates = findInNode(occurrences, [...path, key]);
    return occurrences.length > 1
      ? [describeDuplicate([...path, key], occurrences), ...nestedDuplicates]
      : nestedDuplicates;
  });
};

/**
 * Returns undefined for a spread, whose keys are overridden intentionally, and for a key that is known only at run
 * time.
 */
const getKey = ({ type, key, computed }: Node): string | undefined => {
  if (type !== 'ObjectProperty') return undefined;
  if (key?.type === 'Identifier') return computed ? `[${key.name}]` : key.name;
  return key?.type === 'StringLiteral' ? String(key.value) : undefined;
};

const describeDuplicate = (path: ConfigProblem['path'], occurrences: readonly Node[]): string => {
  const [firstLine, lastLine] = [occurrences.at(0), occurrences.at(-1)].map((node) => node?.loc?.start.line);
  const times = occurrences.length === 2 ? 'twice' : `${occurrences.length} times`;
  const location =
    firstLine === lastLine ? `on line ${lastLine}` : `first on line ${firstLine} and last on line ${lastLine}`;
  return `${formatConfigPath(path)} appears ${times}, ${location}. Only the last one is used. Rename or remove the others.`;
};
