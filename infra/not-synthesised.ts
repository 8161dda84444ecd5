import { statSync } from 'node:fs';
import type { Config } from '../functions/contract/config.ts';

/** A configuration could not be synthesised. The message gives the reason in one line. */
export class NotSynthesised extends Error {
  override readonly name = 'NotSynthesised';
}

/**
 * The marker for a failed validation of the IAM limits. It is part of the message, because the CDK propagates only
 * text.
 */
export const policyTooLong = 'PolicyTooLong';

/** CloudFormation rejects a larger template, counting indentation. The CDK only warns about it. */
export const maxTemplateBytes = 1_000_000;

const templateTooLarge = 'TemplateTooLarge';

interface Synthesised {
  readonly stacks: readonly { readonly stackName: string; readonly templateFullPath: string }[];
}

/** Throws an error that `explainSizeError` recognises if CloudFormation would reject a template as too large. */
export const refuseLargeTemplates = ({ stacks }: Synthesised): void => {
  for (const { stackName, templateFullPath } of stacks) {
    const { size } = statSync(templateFullPath);
    const why = `CloudFormation allows ${maxTemplateBytes} bytes per template, but the template for ${stackName} has ${size}`;
    if (size > maxTemplateBytes) throw Object.assign(new Error(why), { name: templateTooLarge });
  }
};

/** The number of datastores or backed-up caches that fit in one stack. test/infra/limits.world.test.ts checks both. */
export const roomFor = { datastores: 39, backups: 55 };

type Blamable = Partial<Pick<Config, 'datastores' | 'backups' | 'tags'>>;
type Setting = keyof typeof roomFor;

/**
 * If the CDK failed because the stacks are too large, explains in one line what to change. Undefined for any other
 * error.
 */
export const onTooLarge = (error: unknown, config: Blamable = {}): string | undefined => {
  const { name, message = '' } = Object(error);
  const settings = settingsIn(message, config);
  const blamed = settings.join(' and ');
  // The CDK lists failed validations below a heading.
  const [, policy] = new RegExp(`${policyTooLong}: (.*)`).exec(message) ?? [];
  if (policy !== undefined)
    return `${policy.includes('/Restart/Restart') ? 'ecsServices' : blamed}: expected fewer, or shorter names. ${policy}`;
  if (name === templateTooLarge)
    return `${blamed}: expected fewer, ${config.tags ? 'shorter names, or fewer tags' : 'or shorter names'}. ${message}`;
  if (name !== 'TooManyResourcesInStack') return undefined;
  const [only = 'datastores', other] = settings;
  const room = other ? `${roomFor.datastores} datastores or ${roomFor.backups} caches` : roomFor[only];
  return `${blamed}: expected no more than fit in one stack (about ${room}): move the rest to a named configuration. ${message.split(': AWS::')[0]}`;
};

/**
 * Finds the settings that fill the stack mentioned in the message. If the stack name does not include a Region, all
 * settings are returned.
 */
const settingsIn = (message: string, config: Blamable): readonly Setting[] => {
  const regionsOf = (setting: Setting): readonly string[] =>
    Object.values({ ...config[setting] }).flatMap(({ replicationGroups }) => Object.keys(replicationGroups));
  const used = (['datastores', 'backups'] as const).filter((setting) => regionsOf(setting).length > 0);
  const there = used.filter((setting) => regionsOf(setting).some((region) => message.includes(region)));
  return [there, used].find((settings) => settings.length > 0) ?? ['datastores'];
};
