/** Writes HCL as `terraform fmt` would. All functions are pure. */

/** Formats a JSON value as an expression. A string stays text, even if it looks like a template. */
export const toHcl = (value: unknown): string => {
  if (typeof value === 'string') return JSON.stringify(value).replace(/([$%])\{/g, '$1$1{');
  if (Array.isArray(value)) return formatList(value.map(toHcl));
  if (typeof value !== 'object' || value === null) return String(value);
  return formatBody(Object.entries(value).map(([key, member]) => [key, toHcl(member)]));
};

export type Attribute = readonly [name: string, expression: string];

/** Formats an object, or the body of a block. */
export const formatBody = (attributes: readonly Attribute[]): string =>
  attributes.length === 0 ? '{}' : `{\n${indent(formatAttributes(attributes))}\n}`;

/** Aligns the equals signs in each run of single-line attributes. */
export const formatAttributes = (attributes: readonly Attribute[]): string => {
  const runs: Attribute[][] = [[]];
  for (const [name, expression] of attributes) {
    const attribute = [formatKey(name), expression] as const;
    if (expression.includes('\n')) runs.push([attribute], []);
    else runs.at(-1)?.push(attribute);
  }
  return runs
    .flatMap((run) => {
      const width = Math.max(...run.map(([name]) => name.length));
      return run.map(([name, expression]) => `${name.padEnd(width)} = ${expression}`);
    })
    .join('\n');
};

export const formatList = (expressions: readonly string[]): string => {
  const line = `[${expressions.join(', ')}]`;
  return line.length <= 80 && !line.includes('\n') ? line : `[\n${indent(expressions.join(',\n'))},\n]`;
};

export const indent = (text: string): string => text.replace(/^(?=.)/gm, '  ');

/** As the first key, `for` would begin a `for` expression. */
const formatKey = (key: string): string => (/^(?!for$)[a-z][\w-]*$/i.test(key) ? key : toHcl(key));
