/** The values that an intrinsic function can look up. */
export interface Lookup {
  /** Returns the value of a parameter, pseudo parameter or resource, or undefined if the name is unknown. */
  readonly ref: (name: string) => unknown;
  readonly attribute: (logicalId: string, name: string) => unknown;
}

/** The value of `AWS::NoValue`. A property or list item with this value is removed. */
export const noValue = Symbol('AWS::NoValue');

/** Resolves every intrinsic function in a value. Throws an `Error` that identifies anything that is missing. */
export const resolve = (value: unknown, lookup: Lookup): unknown => {
  if (Array.isArray(value)) return value.map((item) => resolve(item, lookup)).filter((item) => item !== noValue);
  if (!isObject(value)) return value;

  const [name, argument] = Object.entries(value)[0] ?? [];
  if (Object.keys(value).length === 1 && name !== undefined && (name === 'Ref' || name.startsWith('Fn::'))) {
    const evaluate = functions[name];
    if (!evaluate) throw new Error(`${name} is not supported by the sandbox`);
    return evaluate(argument, lookup);
  }
  const resolved = Object.entries(value).map(([key, item]) => [key, resolve(item, lookup)] as const);
  return Object.fromEntries(resolved.filter(([, item]) => item !== noValue));
};

type Evaluate = (argument: unknown, lookup: Lookup) => unknown;

const list = (value: unknown, lookup: Lookup, name: string): readonly unknown[] => {
  const resolved = resolve(value, lookup);
  if (!Array.isArray(resolved)) throw new Error(`${name} expects a list, found ${JSON.stringify(resolved)}`);
  return resolved;
};

const known = (name: string, lookup: Lookup): unknown => {
  const value = lookup.ref(name);
  if (value === undefined) throw new Error(`Ref refers to ${name}, which is neither a parameter nor a resource`);
  return value;
};

const attribute = (argument: unknown, lookup: Lookup): unknown => {
  const [logicalId, name] = typeof argument === 'string' ? splitOnce(argument) : pairOf(argument, 'Fn::GetAtt');
  return lookup.attribute(textOf(logicalId, 'Fn::GetAtt'), textOf(resolve(name, lookup), 'Fn::GetAtt'));
};

const splitOnce = (text: string): readonly [string, string] => {
  const dot = text.indexOf('.');
  return [text.slice(0, dot), text.slice(dot + 1)];
};

const sub = (argument: unknown, lookup: Lookup): unknown => {
  const [template, variables] = typeof argument === 'string' ? [argument, {}] : pairOf(argument, 'Fn::Sub');
  const own = resolve(variables, lookup);
  return textOf(template, 'Fn::Sub').replaceAll(/\$\{([^}]+)\}/g, (_, name: string) => {
    if (name.startsWith('!')) return `\${${name.slice(1)}}`;
    if (isObject(own) && own[name] !== undefined) return textOf(own[name], 'Fn::Sub');
    return textOf(name.includes('.') ? attribute(name, lookup) : known(name, lookup), 'Fn::Sub');
  });
};

/** https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/intrinsic-function-reference.html */
const functions: Readonly<Record<string, Evaluate>> = {
  Ref: (argument, lookup) => known(String(argument), lookup),
  'Fn::GetAtt': attribute,
  'Fn::Sub': sub,
  'Fn::Join': (argument, lookup) => {
    const [delimiter, values] = pairOf(argument, 'Fn::Join');
    return list(values, lookup, 'Fn::Join')
      .map((item) => textOf(item, 'Fn::Join'))
      .join(String(delimiter));
  },
  'Fn::Select': (argument, lookup) => {
    const [index, values] = pairOf(argument, 'Fn::Select');
    const selected = list(values, lookup, 'Fn::Select')[Number(resolve(index, lookup))];
    if (selected === undefined) throw new Error(`Fn::Select has no item at index ${JSON.stringify(index)}`);
    return selected;
  },
  'Fn::Split': (argument, lookup) => {
    const [delimiter, text] = pairOf(argument, 'Fn::Split');
    return textOf(resolve(text, lookup), 'Fn::Split').split(String(delimiter));
  },
};

export const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Returns the two arguments of an intrinsic function. */
const pairOf = (value: unknown, name: string): readonly [unknown, unknown] => {
  if (Array.isArray(value) && value.length === 2) return [value[0], value[1]];
  throw new Error(`${name} expects two arguments, found ${JSON.stringify(value)}`);
};

/** Accepts a string, or a value that CloudFormation converts to a string. */
const textOf = (value: unknown, name: string): string => {
  if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean') return String(value);
  throw new Error(`${name} expects text, found ${JSON.stringify(value)}`);
};
