import { SandboxError } from '../sandbox/world.ts';

/** Returns the rows that `--rows` selects, or all rows. Throws a one-line error for an unknown row. */
export const selectRows = <Row>(
  rows: Readonly<Record<string, Row>>,
  wanted: readonly string[] = Object.keys(rows),
): readonly (readonly [string, Row])[] => {
  const unknown = wanted.filter((name) => !Object.hasOwn(rows, name));
  if (unknown.length > 0)
    throw new SandboxError(`unknown row ${unknown.join(', ')}; expected one of ${Object.keys(rows).join(', ')}`);
  return Object.entries(rows).filter(([name]) => wanted.includes(name));
};
