import assert from 'node:assert/strict';
import { existsSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pluginsForTofu } from '../support/plugins-for-tofu.ts';
import type { User } from './user.ts';

/** The provider has one more default tag than S3 allows on an object. */
const provider = `
provider "aws" {
  region            = "eu-central-1"
  s3_use_path_style = true
  default_tags {
    tags = { for index in range(11) : "tag-\${index}" => "value" }
  }
}
`;

/** Writes the user's root module, and initialises it. */
export const writeRoot = async ({ folder, tools, tofu }: User, blocks: string): Promise<void> => {
  writeFileSync(path.join(folder, 'main.tf'), provider + blocks);
  if (existsSync(path.join(folder, '.terraform'))) await tofu('get');
  else await tofu('init', `-plugin-dir=${pluginsForTofu(tools, folder)}`);
};

/** Saves a plan, and returns its changes, such as `update aws_cloudformation_stack`, without duplicates. */
export const plan = async ({ tofu }: User, ...args: string[]): Promise<readonly string[]> => {
  await tofu('plan', '-out=plan', '-parallelism=30', ...args);
  const changes: { type: string; change: { actions: string[] } }[] = JSON.parse(
    await tofu('show', '-json', 'plan'),
  ).resource_changes;
  const lines = changes.flatMap(({ type, change }) => change.actions.map((action) => `${action} ${type}`));
  return [...new Set(lines)].filter((line) => !line.startsWith('no-op')).sort();
};

export const apply = ({ tofu }: User): Promise<string> => tofu('apply', '-auto-approve', '-parallelism=30');

export const applyUntilEmpty = async (user: User): Promise<void> => {
  await apply(user);
  await user.tofu('plan', '-detailed-exitcode', '-parallelism=30');
};

/** Fails unless the plan is rejected with each of these messages, which OpenTofu wraps. */
export const expectRejected = (user: User, messages: readonly string[]): Promise<void> =>
  assert.rejects(user.tofu('plan', '-refresh=false'), ({ message }: Error) => {
    const missing = messages.filter((expected) => !message.replace(/\s+/g, ' ').includes(expected));
    assert.deepEqual(missing, [], `${missing.join('\n')}\nis missing from:\n${message}`);
    return true;
  });
