import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { pluginsForTofu } from '../../support/plugins-for-tofu.ts';
import { startAccount } from './account.ts';
import { deny } from './code.ts';

const provider = `
provider "aws" {
  region                      = "us-east-1"
  skip_credentials_validation = true
  skip_requesting_account_id  = true
}
`;

/** A user who manages the caches with their own Terraform code, and whose pipeline has the manual's Deny statement. */
export const startOwner = async ({ tools, folder }: { tools: string; folder: string }) => {
  const { env, stop, ...account } = await startAccount(deny);
  const options = { cwd: folder, env: { ...env, HOME: folder, TF_CLI_ARGS: '-no-color' } };

  /** Returns OpenTofu's output, or rejects with it on failure. */
  const tofu = (...args: readonly string[]): Promise<string> =>
    promisify(execFile)(path.join(tools, 'bin/tofu'), args, options).then(
      ({ stdout }) => stdout,
      ({ message, stdout }) => Promise.reject(new Error(`${stdout}\n${message}`)),
    );
  const withCode = (code: string, args: readonly string[]): Promise<string> => {
    writeFileSync(path.join(folder, 'main.tf'), provider + code);
    return tofu(...args);
  };

  const user = {
    ...account,
    tofu,
    init: (code: string) => withCode(code, ['init', `-plugin-dir=${pluginsForTofu(tools, folder)}`]),
    apply: (code: string) => withCode(code, ['apply', '-auto-approve']),
    /** Returns the sorted planned changes, such as `replace west`. */
    plan: async (code: string, ...args: string[]): Promise<readonly string[]> =>
      (await withCode(code, ['plan', '-json', ...args]))
        .trim()
        .split('\n')
        .map((line) => JSON.parse(line))
        .filter(({ type }) => type === 'planned_change')
        .map(({ change }) => `${change.action} ${change.resource.resource_name}`)
        .sort(),
  };
  return { user, stop };
};

export type Owner = Awaited<ReturnType<typeof startOwner>>['user'];
