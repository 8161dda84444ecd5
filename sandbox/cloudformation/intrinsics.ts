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

const resolveList = (value: unknown, lookup: Lookup, name: string): readonly unknown[] => {
  const resolved = resolve(value, lookup);
  if (!Array.isArray(resolved)) throw new Error(`${name} expects a list, found ${JSON.stringify(resolved)}`);
  return resolved;
};

const resolveRef = (name: string, lookup: Lookup): unknown => {
  const value = lookup.ref(name);
  if (value === undefined) throw new Error(`Ref refers to ${name}, which is neither a parameter nor a resource`);
  return value;
};

const resolveGetAtt = (argument: unknown, lookup: Lookup): unknown => {
  const [logicalId, name] = typeof argument === 'string' ? splitOnce(argument) : expectPair(argument, 'Fn::GetAtt');
  return lookup.attribute(expectString(logicalId, 'Fn::GetAtt'), expectString(resolve(name, lookup), 'Fn::GetAtt'));
};

const splitOnce = (text: string): readonly [string, string] => {
  const dot = text.indexOf('.');
  return [text.slice(0, dot), text.slice(dot + 1)];
};

const resolveSub = (argument: unknown, lookup: Lookup): unknown => {
  const [template, variables] = typeof argument === 'string' ? [argument, {}] : expectPair(argument, 'Fn::Sub');
  const resolvedVariables = resolve(variables, lookup);
  return expectString(template, 'Fn::Sub').replaceAll(/\$\{([^}]+)\}/g, (_, name: string) => {
    if (name.startsWith('!')) return `\${${name.slice(1)}}`;
    if (isObject(resolvedVariables) && resolvedVariables[name] !== undefined)
      return expectString(resolvedVariables[name], 'Fn::Sub');
    return expectString(name.includes('.') ? resolveGetAtt(name, lookup) : resolveRef(name, lookup), 'Fn::Sub');
  });
};

/** https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/intrinsic-function-reference.html */
const functions: Readonly<Record<string, Evaluate>> = {
  Ref: (argument, lookup) => resolveRef(String(argument), lookup),
  'Fn::GetAtt': resolveGetAtt,
  'Fn::Sub': resolveSub,
  'Fn::Join': (argument, lookup) => {
    const [delimiter, values] = expectPair(argument, 'Fn::Join');
    return resolveList(values, lookup, 'Fn::Join')
      .map((item) => expectString(item, 'Fn::Join'))
      .join(String(delimiter));
  },
  'Fn::Select': (argument, lookup) => {
    const [index, values] = expectPair(argument, 'Fn::Select');
    const selectedItem = resolveList(values, lookup, 'Fn::Select')[Number(resolve(index, lookup))];
    if (selectedItem === undefined) throw new Error(`Fn::Select has no item at index ${JSON.stringify(index)}`);
    return selectedItem;
  },
  'Fn::Split': (argument, lookup) => {
    const [delimiter, text] = expectPair(argument, 'Fn::Split');
    return expectString(resolve(text, lookup), 'Fn::Split').split(String(delimiter));
  },
};

export const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Returns the two arguments of an intrinsic function. */
const expectPair = (value: unknown, name: string): readonly [unknown, unknown] => {
  if (Array.isArray(value) && value.length === 2) return [value[0], value[1]];
  throw new Error(`${name} expects two arguments, found ${JSON.stringify(value)}`);
};

/** Accepts a string, or a value that CloudFormation converts to a string. */
const expectString = (value: unknown, name: string): string => {
  if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean') return String(value);
  throw new Error(`${name} expects text, found ${JSON.stringify(value)}`);
};
