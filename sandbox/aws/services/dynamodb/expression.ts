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
  const tokens = new TokenStream(text);
  const condition = readOr(tokens);
  tokens.end();
  return condition;
};

/** Parses an UpdateExpression with SET and REMOVE clauses. */
export const parseUpdate = (text: string): Update => {
  const tokens = new TokenStream(text);
  const set: Update['set'][number][] = [];
  const remove: string[][] = [];
  while (!tokens.done) {
    const clause = tokens.take().toUpperCase();
    if (clause !== 'SET' && clause !== 'REMOVE') throw tokens.unknown(clause);
    do {
      const path = readPath(tokens);
      if (clause === 'REMOVE') remove.push(path);
      else {
        tokens.expect('=');
        set.push({ path, value: readOperand(tokens) });
      }
    } while (tokens.accept(','));
  }
  return { set, remove };
};

const readOr = (tokens: TokenStream): Condition => readChain(tokens, 'or', readAnd);
const readAnd = (tokens: TokenStream): Condition => readChain(tokens, 'and', readNot);

const readChain = (
  tokens: TokenStream,
  kind: 'and' | 'or',
  readPart: (tokens: TokenStream) => Condition,
): Condition => {
  const parts = [readPart(tokens)];
  while (tokens.accept(kind)) parts.push(readPart(tokens));
  const [firstPart] = parts;
  return parts.length === 1 && firstPart ? firstPart : { kind, parts };
};

const readNot = (tokens: TokenStream): Condition => {
  if (tokens.accept('not')) return { kind: 'not', part: readNot(tokens) };
  if (tokens.accept('(')) {
    const inner = readOr(tokens);
    tokens.expect(')');
    return inner;
  }
  for (const shouldExist of [true, false])
    if (tokens.accept(shouldExist ? 'attribute_exists' : 'attribute_not_exists')) {
      tokens.expect('(');
      const path = readPath(tokens);
      tokens.expect(')');
      return { kind: 'exists', path, wanted: shouldExist };
    }
  const left = readOperand(tokens);
  const operator = tokens.take();
  if (!['=', '<>', '<', '<=', '>', '>='].includes(operator)) throw tokens.unknown(operator);
  return { kind: 'compare', operator, left, right: readOperand(tokens) };
};

const readOperand = (tokens: TokenStream): Operand =>
  tokens.next.startsWith(':') ? { value: tokens.take() } : { path: readPath(tokens) };

const readPath = (tokens: TokenStream): string[] => {
  const path = tokens.take().split('.');
  if (path.some((name) => !/^#?\w+$/.test(name))) throw tokens.unknown(path.join('.'));
  return path;
};

class TokenStream {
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
    const token = this.next;
    this.#position += 1;
    return token;
  }

  accept(token: string): boolean {
    if (this.next.toLowerCase() !== token) return false;
    this.#position += 1;
    return true;
  }

  expect(token: string): void {
    if (!this.accept(token)) throw this.unknown(this.next);
  }

  end(): void {
    if (!this.done) throw this.unknown(this.next);
  }

  unknown(token: string): AwsError {
    const message = `The sandbox's DynamoDB does not support ${JSON.stringify(token)} in: ${this.#text}`;
    return new AwsError('ValidationException', message);
  }
}
