import { type Advice, print } from '../contract/advice.ts';
import { unnamedDeployment } from '../contract/deployment.ts';

/**
 * Explains a call that no permission for the caller can allow: a policy denies it explicitly, or a limit such as a
 * service control policy or a permissions boundary does not allow it. Undefined for any other text, also for a
 * permission that is only missing.
 *
 * The result is for people, and decides nothing. AWS names the type of the policy only in the message, in this form:
 * https://docs.aws.amazon.com/IAM/latest/UserGuide/troubleshoot_access-denied.html
 */
export const policyInTheWay = (text: string): string | undefined => {
  const action = deniedIn(text)?.action ?? 'the call';
  const explicit = /with an explicit deny(?: in (an? [\w -]*?(?:policy|boundary))(?:: (arn:\S*\w))?)?/.exec(text);
  if (explicit) {
    const [, type = 'a policy', arn] = explicit;
    return `an explicit deny in ${type}${arn === undefined ? '' : ` (${arn})`} forbids ${action}. ${remedyFor(type)}`;
  }
  const [, type] = /because no ([\w -]*?(?:policy|boundary)) allows/.exec(text) ?? [];
  return type === undefined || type === 'identity-based policy'
    ? undefined
    : `no ${type} allows ${action}. ${remedyFor(type)}`;
};

/** The action and the resource that AWS names in the message of a denial. */
export const deniedIn = (text: string): { readonly action: string; readonly resource?: string } | undefined => {
  const [, action, resource] = /not authorized to perform: ([\w:-]+)(?: on resource: (\S+))?/.exec(text) ?? [];
  return action === undefined ? undefined : { action, ...(resource !== undefined && { resource }) };
};

const remedyFor = (type: string): string =>
  `More permissions for the caller cannot help: ${
    type.endsWith('control policy') ? 'those who manage your AWS organization' : 'the owner of that policy'
  } must change it`;

/** A line on the policy that denied a call, if the facts quote one. */
export const onDenial = (facts: readonly Advice[]): readonly string[] =>
  facts
    // The note of a switch that cannot be read has AWS's message, so a quotation counts if it has AWS's words.
    .map((fact) => print(unnamedDeployment, fact))
    .filter((fact) => fact.includes('not authorized'))
    .flatMap((fact) => policyInTheWay(fact) ?? [])
    .slice(0, 1)
    .map((policy) => `Access is denied: ${policy}.`);
