import { namePlaceholder } from '../contract/placeholders.ts';
import { automaticRequesters } from '../contract/request.ts';

/** A person's name, normalised for comparison, or the problem with the name. */
export type Principal = { readonly name: string } | { readonly problem: string };

/** Invisible characters. Names must not contain them, because two names that look the same must be equal. */
const invisibleCharacters = /[\p{C}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}]/u;

export { namePlaceholder };

/** Names that do not identify a person: our own triggers and the placeholder. */
const reservedNames: readonly string[] = [...automaticRequesters, namePlaceholder.toLowerCase()];

/**
 * Normalises a declared name, so that case, whitespace and Unicode compatibility characters do not make two names
 * different. A name is only self-declared. IAM permissions are what enforce that two people are involved.
 */
export const parsePrincipal = (rawName: string | undefined): Principal => {
  if (rawName === undefined) return { problem: 'no name was given' };
  if (invisibleCharacters.test(rawName)) return { problem: 'the name contains invisible characters' };
  const normalised = rawName.normalize('NFKC').toUpperCase().toLowerCase().normalize('NFKC');
  const name = normalised.trim().replace(/\s+/g, ' ');
  if (name === '') return { problem: 'the name is empty' };
  return reservedNames.includes(name) ? { problem: `"${name}" is not a person's name` } : { name };
};

/** Returns the reason why the two names do not identify two different people. Undefined if they do. */
export const checkTwoPersonRule = (
  requestedBy: string | undefined,
  approvedBy: string | undefined,
): string | undefined => {
  const [first, second] = [parsePrincipal(requestedBy), parsePrincipal(approvedBy)];
  if ('problem' in first) return `requestedBy: ${first.problem}`;
  if ('problem' in second) return `approvedBy: ${second.problem}`;
  return first.name === second.name
    ? `approvedBy: ${second.name} started this run; someone else must approve it`
    : undefined;
};
