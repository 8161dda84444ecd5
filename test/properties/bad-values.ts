import * as fc from 'fast-check';
import type { Generator } from './entry-points.ts';

/** A prefix shared by many bad strings, so that they can be found wherever they end up. */
export const marker = 'x1nj3ct3d';

/** Strings that have fooled parsers, logs, shells and people. None of them is a valid value in this product. */
const texts: readonly string[] = [
  '',
  '\u0000',
  'a\r\nFLUSHALL\r\n',
  '\u001b[31mred\u009b0m',
  'one\u2028two\u2029three \u202Eevil\u202C\uFEFF',
  'half \uD800',
  'us-\u0435ast-1',
  '"; DROP TABLE journal; --',
  ...`__proto__ constructor toString null NaN -1 1e308 9007199254740993 ../../x $.state.run US-EAST-1 evil.example
    sessions-use1.sbx001.ng.0001.use1.cache.amazonaws.com.evil.example
    arn:aws:cloudwatch:us-west-2:999999999999:alarm:failover-sessions-primary-down
    0000-01-01T00:00:00.000Z 9999-12-31T23:59:59.999Z +275760-09-13T00:00:00.000Z`.split(/\s+/),
  `us${'-a'.repeat(5_000)}`,
  'sessions'.repeat(5_000),
];
const numbers: readonly number[] = [0, -1, 1.5, 65_536, 2 ** 32, 999_999_999_999, 2 ** 53, 1e21, 1e308, 5e-324];

/** Documents that are not valid anywhere. The last ones are deep or large. */
const documents: readonly string[] = [
  ...'{ null [] {} 1e999 {"__proto__":{"polluted":true}} {"toString":1,"then":{},"toJSON":1,"length":1e9}'.split(' '),
  '\uFEFF{"datastore":"sessions"}\u0000',
  '<!DOCTYPE x [<!ENTITY a "aaaa">]><x>&a;</x>',
  `${'['.repeat(10_000)}${']'.repeat(10_000)}`,
  JSON.stringify({ datastore: 'sessions', reason: 'x'.repeat(1_000_000) }),
  JSON.stringify(Object.fromEntries(Array.from({ length: 50_000 }, (_, index) => [`member${index}`, index]))),
];

const badText = fc.oneof(
  fc.constantFrom(...texts, ...texts.map((text) => marker + text)),
  fc.string({ unit: 'binary', maxLength: 40 }),
);
const badValue: fc.Arbitrary<unknown> = fc.oneof(
  { weight: 6, arbitrary: badText },
  { weight: 4, arbitrary: fc.constantFrom<unknown>(...numbers, null, true, false, 'PRIMARY', 'available', 'auto') },
  { weight: 1, arbitrary: fc.jsonValue({ maxDepth: 3 }) },
);

const damage = fc.record({
  at: fc.nat(200),
  kind: fc.constantFrom('replace', 'replace', 'drop', 'add'),
  put: badValue,
});
type Damage = typeof damage extends fc.Arbitrary<infer T> ? T : never;

/** Every member of every list and object within a value. */
const placesIn = (value: unknown): { readonly parent: object; readonly key: string }[] =>
  typeof value !== 'object' || value === null
    ? []
    : Object.keys(value).flatMap((key) => [{ parent: value, key }, ...placesIn(Reflect.get(value, key))]);

const damaged = (sample: unknown, damages: readonly Damage[]): unknown => {
  const value = structuredClone(sample);
  for (const { at, kind, put } of damages) {
    const places = placesIn(value);
    const { parent, key } = places[at % Math.max(1, places.length)] ?? { parent: {}, key: '' };
    if (kind === 'drop') Reflect.deleteProperty(parent, key);
    else if (kind === 'add' && Array.isArray(parent)) parent.push(structuredClone(Reflect.get(parent, key)));
    else {
      // Like JSON.parse, this makes `__proto__` an own member.
      const name = kind === 'add' ? String(put) : key;
      Object.defineProperty(parent, name, { value: put, enumerable: true, configurable: true, writable: true });
    }
  }
  return value;
};

/** Generates bad input as text from valid samples. A sample that is not a string is first serialised as JSON. */
export const badInputs = (samples: readonly unknown[]): Record<Generator, fc.Arbitrary<string>> => {
  const sound = samples.map(textOf);
  return {
    shaped: fc
      .tuple(fc.constantFrom(...samples), fc.array(damage, { maxLength: 3 }))
      .map(([sample, damages]) => textOf(damaged(sample, damages))),
    raw: fc.oneof(
      { weight: 1, arbitrary: fc.constantFrom(...documents) },
      { weight: 2, arbitrary: badText },
      {
        weight: 4,
        arbitrary: fc
          .tuple(fc.constantFrom(...sound), fc.nat(4_000), fc.nat(40), badText)
          .map(([text, at, length, put]) => {
            const start = at % (text.length + 1);
            return `${text.slice(0, start)}${put}${text.slice(start + length)}`;
          }),
      },
    ),
  };
};

export const textOf = (value: unknown): string => (typeof value === 'string' ? value : (JSON.stringify(value) ?? ''));

/** Parses JSON text. Any other text is returned unchanged. */
export const parsed = (text: string): unknown => {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
};
