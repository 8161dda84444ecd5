import { parseCause, withCode } from '../../../functions/contract/error-code.ts';
import type { Code } from './handlers.ts';

/** Members whose value is a human-readable sentence or a list of sentences. */
const sentences = ['detail', 'reason', 'faults', 'disagree', 'differences', 'switchNote', 'preferredUnable', 'problem'];

/**
 * The same functions, but every sentence is garbled in the state that they get from a workflow, and in what `TouchCache`
 * answers. The letters become fullwidth ones, which match no English word. `normalize('NFKC')` restores them.
 */
export const withGarbledSentences = (handlers: ReadonlyMap<string, Code>): ReadonlyMap<string, Code> =>
  new Map([...handlers].map(([name, code]) => [name, garbling(name, code)]));

const garbling = (name: string, code: Code): Code => ({
  inWorld: (world) => {
    const handle = code.inWorld(world);
    if (name === 'TouchCache') return async (event, context) => garbleIn(await handle(event, context));
    return (event, context) => handle(isOfWorkflow(event) ? garbleIn(event) : event, context);
  },
});

/** A state of the failover or the game-day workflow. */
const isOfWorkflow = (event: unknown): boolean => {
  const { run, day } = Object(Object(event).state);
  return Object(run).trigger !== undefined || day !== undefined;
};

const garbleIn = (value: unknown, key = ''): unknown => {
  if (Array.isArray(value)) return value.map((each) => garbleIn(each, key));
  if (typeof value === 'object' && value !== null)
    return Object.fromEntries(Object.entries(value).map(([name, member]) => [name, garbleIn(member, name)]));
  if (typeof value !== 'string') return value;
  // The `reason` of a finding is a single word: its code.
  if (key !== 'Cause') return sentences.includes(key) && value.includes(' ') ? garble(value) : value;
  const { code, message } = parseCause({ Error: '', Cause: value });
  return value.startsWith('{') ? JSON.stringify({ errorMessage: withCode(code, garble(message)) }) : garble(value);
};

const garble = (text: string): string =>
  text.replace(/[a-z]/gi, (letter) => String.fromCharCode(letter.charCodeAt(0) + 0xfee0));
