import { truncateLine } from '../contract/sanitise-line.ts';

const secretKeyPattern = /password|secret|credential|token|authorization/i;
const maxLength = 300;
const maxDepth = 4;
const maxItems = 20;
const maxMembers = 50;

/**
 * Returns a copy that is safe to log. Secrets are recognised by their key and redacted, control characters become
 * spaces, and long strings and lists are truncated with a note of their length. Accepts any value, including cyclic
 * ones, and never throws.
 */
export const toLoggable = (value: unknown, depth = 0): unknown => {
  if (typeof value === 'string') return truncate(value);
  if (typeof value !== 'object' || value === null) return typeof value === 'bigint' ? `${value}` : value;
  if (value instanceof Date) return Number.isNaN(value.getTime()) ? 'invalid date' : value.toISOString();
  if (depth === maxDepth) return '…';
  if (Array.isArray(value)) {
    const head = value.slice(0, maxItems).map((item) => toLoggable(item, depth + 1));
    return value.length > maxItems ? [...head, `… ${value.length} in total`] : head;
  }
  return toLoggableObject(value, depth);
};

/** Limits the number of fields, because an object with a huge number of fields would produce a very long line. */
const toLoggableObject = (value: object, depth: number): object => {
  const members = Object.entries(value);
  const head = members
    .slice(0, maxMembers)
    .map(([key, member]) => [
      truncate(key),
      secretKeyPattern.test(key) && member !== undefined ? '[redacted]' : toLoggable(member, depth + 1),
    ]);
  const overflow = members.length > maxMembers ? [['…', `${members.length} members in total`]] : [];
  return Object.fromEntries([...head, ...overflow]);
};

const truncate = (value: string): string => truncateLine(value, maxLength);
