import type { StateValue } from './evaluation.ts';

/** The rule of a composite alarm. `alarm` is a name or an ARN, exactly as written. */
export type AlarmRule =
  | { readonly kind: 'constant'; readonly value: boolean }
  | { readonly kind: 'state'; readonly state: StateValue; readonly alarm: string }
  | { readonly kind: 'not'; readonly rule: AlarmRule }
  | { readonly kind: 'and' | 'or'; readonly rules: readonly AlarmRule[] }
  | AtLeast;

interface AtLeast {
  readonly kind: 'at-least';
  readonly count: number;
  readonly percent: boolean;
  readonly negated: boolean;
  readonly state: StateValue;
  readonly alarms: readonly string[];
}

const collectChildren = (rule: AlarmRule): readonly string[] => {
  switch (rule.kind) {
    case 'constant':
      return [];
    case 'state':
      return [rule.alarm];
    case 'not':
      return collectChildren(rule.rule);
    case 'at-least':
      return rule.alarms;
    default:
      return rule.rules.flatMap(collectChildren);
  }
};

/** Lists the distinct alarms that the rule refers to, exactly as written. */
export const listRuleAlarms = (rule: AlarmRule): string[] => [...new Set(collectChildren(rule))];

/** Evaluates the rule, given the state of each alarm that it refers to. */
export const evaluateAlarmRule = (rule: AlarmRule, getState: (alarm: string) => StateValue | undefined): boolean => {
  switch (rule.kind) {
    case 'constant':
      return rule.value;
    case 'state':
      return getState(rule.alarm) === rule.state;
    case 'not':
      return !evaluateAlarmRule(rule.rule, getState);
    case 'and':
      return rule.rules.every((part) => evaluateAlarmRule(part, getState));
    case 'or':
      return rule.rules.some((part) => evaluateAlarmRule(part, getState));
    case 'at-least': {
      const matchCount = rule.alarms.filter((alarm) => (getState(alarm) === rule.state) !== rule.negated).length;
      return rule.percent ? matchCount * 100 >= rule.count * rule.alarms.length : matchCount >= rule.count;
    }
  }
};

/** "The AlarmRule can specify as many as 100 children alarms" (PutCompositeAlarm). */
const MAX_CHILDREN = 100;

const TOKEN = /\s*(?:"(?<quoted>[^"]*)"|(?<sign>[(),%])|(?<word>[^\s"(),%]+))/y;

interface Token {
  readonly text: string;
  readonly quoted: boolean;
}

type Tokens = Token[];

const tokenise = (text: string): Tokens => {
  const tokens: Token[] = [];
  TOKEN.lastIndex = 0;
  const end = text.trimEnd().length;
  while (TOKEN.lastIndex < end) {
    const match = TOKEN.exec(text);
    if (!match?.groups) throw new SyntaxError('unterminated quotation mark');
    const { quoted, sign: symbol, word } = match.groups;
    tokens.push({ text: quoted ?? symbol ?? word ?? '', quoted: quoted !== undefined });
  }
  return tokens;
};

const isNext = ([next]: Tokens, word: string): boolean => !next?.quoted && next?.text.toUpperCase() === word;

/** Removes the next token if it is this word. */
const accept = (tokens: Tokens, word: string): boolean => isNext(tokens, word) && tokens.shift() !== undefined;

const expect = (tokens: Tokens, symbol: string): void => {
  if (!accept(tokens, symbol)) throw new SyntaxError(`expected "${symbol}" before "${tokens[0]?.text ?? 'the end'}"`);
};

const parseAlarmName = (tokens: Tokens): string => {
  const token = tokens.shift();
  if (!token?.text || (!token.quoted && /^[(),%]$/.test(token.text)))
    throw new SyntaxError('expected an alarm name or ARN');
  return token.text;
};

const parseState = (tokens: Tokens): StateValue => {
  const word = tokens.shift()?.text.toUpperCase();
  if (word !== 'OK' && word !== 'ALARM' && word !== 'INSUFFICIENT_DATA')
    throw new SyntaxError(`expected ALARM, OK or INSUFFICIENT_DATA, got "${word ?? 'the end'}"`);
  return word;
};

const createChainParser =
  (kind: 'and' | 'or', parseOperand: (tokens: Tokens) => AlarmRule) =>
  (tokens: Tokens): AlarmRule => {
    const first = parseOperand(tokens);
    const rules = [first];
    while (accept(tokens, kind.toUpperCase())) rules.push(parseOperand(tokens));
    return rules.length === 1 ? first : { kind, rules };
  };

/** `AT_LEAST(2, ALARM, (a, b, c))`; the threshold may be a percentage, the state may be negated with NOT. */
const parseAtLeast = (tokens: Tokens): AtLeast => {
  expect(tokens, '(');
  const count = Number(tokens.shift()?.text);
  const percent = accept(tokens, '%');
  expect(tokens, ',');
  const negated = accept(tokens, 'NOT');
  const state = parseState(tokens);
  expect(tokens, ',');
  expect(tokens, '(');
  const alarms = [parseAlarmName(tokens)];
  while (accept(tokens, ',')) alarms.push(parseAlarmName(tokens));
  expect(tokens, ')');
  expect(tokens, ')');
  const max = percent ? 100 : alarms.length;
  if (!Number.isInteger(count) || count < 1 || count > max)
    throw new SyntaxError(`the AT_LEAST threshold must be between 1 and ${max}`);
  return { kind: 'at-least', count, percent, negated, state, alarms };
};

const parseUnary = (tokens: Tokens): AlarmRule => {
  if (accept(tokens, 'NOT')) return { kind: 'not', rule: parseUnary(tokens) };
  if (accept(tokens, 'TRUE')) return { kind: 'constant', value: true };
  if (accept(tokens, 'FALSE')) return { kind: 'constant', value: false };
  if (accept(tokens, 'AT_LEAST')) return parseAtLeast(tokens);
  if (accept(tokens, '(')) {
    const inner = parseExpression(tokens);
    expect(tokens, ')');
    return inner;
  }
  const state = parseState(tokens);
  expect(tokens, '(');
  const alarm = parseAlarmName(tokens);
  expect(tokens, ')');
  return { kind: 'state', state, alarm };
};

const parseExpression: (tokens: Tokens) => AlarmRule = createChainParser('or', createChainParser('and', parseUnary));

/**
 * Parses an AlarmRule (PutCompositeAlarm, with AT_LEAST as CDK writes it). NOT binds tighter than AND, and AND binds
 * tighter than OR. Throws a descriptive SyntaxError.
 */
export const parseAlarmRule = (text: string): AlarmRule => {
  const tokens = tokenise(text);
  const rule = parseExpression(tokens);
  if (tokens[0]) throw new SyntaxError(`unexpected "${tokens[0].text}"`);
  if (listRuleAlarms(rule).length > MAX_CHILDREN)
    throw new SyntaxError(`it refers to more than ${MAX_CHILDREN} alarms`);
  return rule;
};
