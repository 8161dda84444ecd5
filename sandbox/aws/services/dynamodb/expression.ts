import { AwsError } from '../../service.ts';

/** One operand: a document path, or a placeholder for a value. */
export type Operand = { readonly path: readonly string[] } | { readonly value: string };

export type Condition =
  | { readonly kind: 'and' | 'or'; readonly parts: readonly Condition[] }
  | { readonly kind: 'not'; readonly part: Condition }
  | { readonly kind: 'exists'; readonly path: readonly string[]; readonly wanted: boolean }
  | { readonly kind: 'compare'; readonly operator: string; readonly left: Operand; readonly right: Operand };

export interface Update {
  readonly set: readonly { readonly path: readonly string[]; readonly value: Operand }[];
  readonly remove: readonly (readonly string[])[];
}

/**
 * Parses a condition with comparisons, attribute_exists, attribute_not_exists, AND, OR and NOT. Rejects anything else.
 */
export const parseCondition = (text: string): Condition => {
  const words = new Words(text);
  const condition = readOr(words);
  words.end();
  return condition;
};

/** Parses an UpdateExpression with SET and REMOVE clauses. */
export const parseUpdate = (text: string): Update => {
  const words = new Words(text);
  const set: Update['set'][number][] = [];
  const remove: string[][] = [];
  while (!words.done) {
    const clause = words.take().toUpperCase();
    if (clause !== 'SET' && clause !== 'REMOVE') throw words.unknown(clause);
    do {
      const path = readPath(words);
      if (clause === 'REMOVE') remove.push(path);
      else {
        words.expect('=');
        set.push({ path, value: readOperand(words) });
      }
    } while (words.accept(','));
  }
  return { set, remove };
};

const readOr = (words: Words): Condition => readChain(words, 'or', readAnd);
const readAnd = (words: Words): Condition => readChain(words, 'and', readNot);

const readChain = (words: Words, kind: 'and' | 'or', next: (words: Words) => Condition): Condition => {
  const parts = [next(words)];
  while (words.accept(kind)) parts.push(next(words));
  const [only] = parts;
  return parts.length === 1 && only ? only : { kind, parts };
};

const readNot = (words: Words): Condition => {
  if (words.accept('not')) return { kind: 'not', part: readNot(words) };
  if (words.accept('(')) {
    const inner = readOr(words);
    words.expect(')');
    return inner;
  }
  for (const wanted of [true, false])
    if (words.accept(wanted ? 'attribute_exists' : 'attribute_not_exists')) {
      words.expect('(');
      const path = readPath(words);
      words.expect(')');
      return { kind: 'exists', path, wanted };
    }
  const left = readOperand(words);
  const operator = words.take();
  if (!['=', '<>', '<', '<=', '>', '>='].includes(operator)) throw words.unknown(operator);
  return { kind: 'compare', operator, left, right: readOperand(words) };
};

const readOperand = (words: Words): Operand =>
  words.next.startsWith(':') ? { value: words.take() } : { path: readPath(words) };

const readPath = (words: Words): string[] => {
  const path = words.take().split('.');
  if (path.some((name) => !/^#?\w+$/.test(name))) throw words.unknown(path.join('.'));
  return path;
};

class Words {
  readonly #tokens: readonly string[];
  readonly #text: string;
  #position = 0;

  constructor(text: string) {
    this.#text = text;
    this.#tokens = text.match(/[#:\w.]+|<>|<=|>=|[^\s]/g) ?? [];
  }

  get next(): string {
    return this.#tokens[this.#position] ?? '';
  }

  get done(): boolean {
    return this.#position >= this.#tokens.length;
  }

  take(): string {
    const word = this.next;
    this.#position += 1;
    return word;
  }

  accept(word: string): boolean {
    if (this.next.toLowerCase() !== word) return false;
    this.#position += 1;
    return true;
  }

  expect(word: string): void {
    if (!this.accept(word)) throw this.unknown(this.next);
  }

  end(): void {
    if (!this.done) throw this.unknown(this.next);
  }

  unknown(word: string): AwsError {
    const message = `The sandbox's DynamoDB does not support ${JSON.stringify(word)} in: ${this.#text}`;
    return new AwsError('ValidationException', message);
  }
}
