import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { sandboxProgram } from '../../cli/output/programs.ts';
import { SandboxError } from '../world/options.ts';
import type { World } from '../world.ts';
import { UsageError } from './command-line.ts';
import { openControl, Reply } from './control.ts';

/** Contains one file for each sandbox that is running from this clone, named after the port of its AWS endpoint. */
const FOLDER = join(import.meta.dirname, '../../.sandbox/running');

const Registration = z.strictObject({
  pid: z.number().int(),
  port: z.number().int(),
  control: z.string(),
  token: z.string(),
});
type Registration = z.infer<typeof Registration>;

/** Lets other terminals find and control this world, until the returned function is called. */
export const registerSandbox = async (world: World, folder = FOLDER): Promise<() => Promise<void>> => {
  const control = await openControl(world);
  const port = Number(new URL(world.endpoint).port);
  const registration: Registration = { pid: process.pid, port, control: control.url, token: control.token };
  const file = join(folder, `${port}.json`);
  mkdirSync(folder, { recursive: true });
  writeFileSync(file, JSON.stringify(registration), { mode: 0o600 });
  return async () => {
    rmSync(file, { force: true });
    await control.close();
  };
};

/**
 * Requests an action from the running sandbox and returns its output lines. Throws a one-line `UsageError` or
 * `SandboxError`.
 */
export const requestSandboxAction = async (
  action: string,
  { args, port, folder = FOLDER }: { args: readonly string[]; port?: number | undefined; folder?: string },
): Promise<readonly string[]> => {
  const { control, token } = selectSandbox(listRunningSandboxes(folder), port);
  const response = await fetch(control, {
    method: 'POST',
    headers: { authorization: `Bearer ${token}` },
    body: JSON.stringify({ action, args }),
    signal: AbortSignal.timeout(10_000),
  }).catch((cause: unknown) => {
    throw new SandboxError(`the running sandbox is not responding: ${String(cause)}`, { cause });
  });
  const { lines, refused: isRejected } = Reply.parse(await response.json());
  if (isRejected) throw new UsageError(lines.join(' '));
  return lines;
};

const selectSandbox = (registrations: readonly Registration[], port: number | undefined): Registration => {
  const candidates =
    port === undefined ? registrations : registrations.filter((registration) => registration.port === port);
  const [registration, secondMatch] = candidates;
  const portSuffix = port === undefined ? '' : ` on port ${port}`;
  if (!registration) throw new SandboxError(`no sandbox is running${portSuffix}: start one with ${sandboxProgram} up`);
  if (!secondMatch) return registration;
  throw new UsageError(
    `several sandboxes are running: select one with --port ${candidates.map((candidate) => candidate.port).join(', ')}`,
  );
};

/** Lists the running sandboxes, and removes the files of processes that were killed. */
const listRunningSandboxes = (folder: string): readonly Registration[] =>
  listFiles(folder).flatMap((name) => {
    const file = join(folder, name);
    const registration = Registration.parse(JSON.parse(readFileSync(file, 'utf8')));
    if (isAlive(registration.pid)) return [registration];
    rmSync(file, { force: true });
    return [];
  });

const listFiles = (folder: string): readonly string[] => {
  try {
    return readdirSync(folder).filter((name) => name.endsWith('.json'));
  } catch {
    // The folder does not exist until the first sandbox starts.
    return [];
  }
};

const isAlive = (pid: number): boolean => {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
};
