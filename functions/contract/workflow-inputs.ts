import type * as z from 'zod';
import { ConsoleResponse } from './approval-response.ts';
import { BackupRequest } from './backup-run.ts';
import type { Config } from './config.ts';
import { listBackupEntries } from './default-backups.ts';
import { deploymentNames } from './deployment.ts';
import { InvalidRequest } from './errors.ts';
import { GameDayRequest } from './game-day.ts';
import { names } from './names.ts';
import { FailoverRequest } from './request.ts';
import { RestoreRequest } from './restore.ts';

/**
 * Throws `InvalidRequest` if an input is not valid for this workflow, but is for another one of the deployment. The
 * input is never forwarded, because each state machine has its own permissions.
 */
export const throwIfMisdirected = (config: Config, workflow: string, input: unknown): void => {
  const matches = listWorkflows(config).flatMap(([name, schema]) => (schema.safeParse(input).success ? name : []));
  if (matches.length === 0 || matches.includes(workflow)) return;
  const machines = matches.map((name) => `"${deploymentNames(config).machine(name)}"`).join(' or ');
  throw new InvalidRequest(`This input is for the ${machines} state machine. Start it there instead.`);
};

const listWorkflows = (config: Config): (readonly [string, z.ZodType])[] => {
  const { datastores, backups = {}, approveInConsole } = config;
  const members = Object.values(datastores);
  const workflows = [
    [names.stateMachine, FailoverRequest, members.length > 0],
    [names.approval, ConsoleResponse, approveInConsole],
    [names.gameDay, GameDayRequest, members.some(({ gameDays }) => gameDays)],
    [names.restore, RestoreRequest, Object.keys(backups).length > 0],
    [names.backup, BackupRequest, listBackupEntries(config).length > 0],
  ] as const;
  return workflows.flatMap(([name, schema, isDeployed]) => (isDeployed ? [[name, schema] as const] : []));
};
