import type * as z from 'zod';
import { GameDayRequest } from '../../functions/contract/game-day.ts';
import { names } from '../../functions/contract/names.ts';
import { FailoverRequest, guards } from '../../functions/contract/request.ts';
import { RestoreRequest } from '../../functions/contract/restore.ts';
import { dataLosingGuards } from '../../functions/decision/guards.ts';
import { parsePrincipal } from '../../functions/state/principal.ts';
import { requireOneOf } from '../output/require-one-of.ts';
import { UsageError } from '../output/usage-error.ts';

const requestSchemas: Readonly<Record<string, z.ZodType>> = {
  [names.stateMachine]: FailoverRequest,
  [names.gameDay]: GameDayRequest,
  [names.restore]: RestoreRequest,
};

/**
 * Throws `UsageError` if the workflow would reject the request. A rejected request is a failed execution, and the alarm
 * for failed executions pages the on-call engineer.
 */
export const checkRequest = (machine: string, request: unknown): void => {
  const [issue] = requestSchemas[machine]?.safeParse(request).error?.issues ?? [];
  if (issue) throw new UsageError(`${toOptionName(String(issue.path[0]))}: ${issue.message}`);
};

/** Returns the gdf option that sets a request field. */
export const toOptionName = (member: string): string =>
  member === 'requestedBy' ? '--by' : `--${member.replace(/[A-Z]/g, '-$&').toLowerCase()}`;

/** Throws `UsageError` if an override specifies an unknown guard. */
export const checkGuards = (override: readonly string[] = []): void => {
  for (const guard of override) requireOneOf('guard', guard, guards);
};

/**
 * Throws `UsageError` if an override may lose data and `by` does not identify a person. Dry runs do not need the name.
 */
export const checkRequester = (override: readonly string[] | undefined, by: string | undefined): void => {
  const dataLosingGuard = dataLosingGuards.find((guard) => override?.includes(guard));
  const principal = parsePrincipal(by);
  if (dataLosingGuard === undefined || !('problem' in principal)) return;
  const problem = by === undefined ? '--by is required' : `--by must be your own name (${principal.problem})`;
  throw new UsageError(`${problem}: overriding ${dataLosingGuard} may lose data, so someone else must approve it`);
};
