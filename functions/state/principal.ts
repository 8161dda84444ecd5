import { unnamed } from '../contract/placeholders.ts';
import { automaticRequesters } from '../contract/request.ts';

/** A person's name in the form in which names are compared, or what is wrong with the name. */
export type Principal = { readonly name: string } | { readonly problem: string };

/** Invisible characters. Names must not contain them, because two names that look the same must be the same. */
const unseen = /[\p{C}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}]/u;

export { unnamed };

/** Names that are no person's: those of our own triggers, and the placeholder. */
const nobody: readonly string[] = [...automaticRequesters, unnamed.toLowerCase()];

/**
 * Normalizes a declared name: case, blanks and compatible Unicode characters do not make two names different. A name is
 * only a declaration. IAM permissions enforce that two people act.
 */
export const principalOf = (declared: string | undefined): Principal => {
  if (declared === undefined) return { problem: 'no name is given' };
  if (unseen.test(declared)) return { problem: 'the name holds characters that cannot be seen' };
  const folded = declared.normalize('NFKC').toUpperCase().toLowerCase().normalize('NFKC');
  const name = folded.trim().replace(/\s+/g, ' ');
  if (name === '') return { problem: 'the name is empty' };
  return nobody.includes(name) ? { problem: `"${name}" is no person's name` } : { name };
};

/** Why the two names do not stand for two people. Undefined if they do. */
export const notTwoPeople = (requestedBy: string | undefined, approvedBy: string | undefined): string | undefined => {
  const [first, second] = [principalOf(requestedBy), principalOf(approvedBy)];
  if ('problem' in first) return `requestedBy: ${first.problem}`;
  if ('problem' in second) return `approvedBy: ${second.problem}`;
  return first.name === second.name
    ? `approvedBy: ${second.name} started this run; somebody else must approve it`
    : undefined;
};
