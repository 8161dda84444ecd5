import { askYesOrNo } from '../../output/prompts.ts';
import { terminal } from '../../output/terminal.ts';
import { abbreviateNames } from '../../output/text.ts';
import { UsageError } from '../../output/usage-error.ts';
import type { AccessChoice, AdmittedGroup } from './choose-access.ts';

export interface CacheAccess extends AccessChoice {
  readonly cache: string;
}

/** Returns the group that the functions join, if they need one and may join it. Pure. */
export const findJoinedGroup = (
  { candidates }: AccessChoice,
  consented: readonly string[],
): AdmittedGroup | undefined => candidates.find(({ id, needsConsent }) => !needsConsent || consented.includes(id));

/**
 * Returns the groups that the user lets the functions join. Consent is always for a named group, so `--yes` does not
 * give it. Throws `UsageError` if `--join-group` names a group that would not help.
 */
export const askForConsent = async (
  choices: readonly CacheAccess[],
  { specified, canPrompt }: { readonly specified: readonly string[]; readonly canPrompt: boolean },
): Promise<readonly string[]> => {
  const candidates = [...new Set(choices.flatMap((choice) => choice.candidates.map(({ id }) => id)))];
  const unknown = specified.find((id) => !candidates.includes(id));
  if (unknown !== undefined)
    throw new UsageError(
      `--join-group: no cache needs the functions to join ${unknown}: ${candidates.length > 0 ? `choose from ${candidates.join(', ')}` : 'omit the option'}`,
    );
  if (!canPrompt) return specified;
  const consented = [...specified];
  const asked = new Set<string>();
  for (const choice of choices) {
    const [group] = choice.candidates;
    if (!group || asked.has(group.id) || findJoinedGroup(choice, consented)) continue;
    asked.add(group.id);
    const caches = choices.filter((other) => !findJoinedGroup(other, consented) && findJoinedGroup(other, [group.id]));
    if (await ask(group, caches)) consented.push(group.id);
  }
  return consented;
};

const ask = async (group: AdmittedGroup, caches: readonly CacheAccess[]): Promise<boolean> => {
  terminal.printMessage(
    '',
    `To reach ${abbreviateNames(caches.map(({ cache }) => cache))}, the functions can join ${describeAdmittedGroup(group)}.`,
    `You could not delete or replace that group while they are in it. ${group.reach.length > 0 ? 'It is safer to' : 'You can also'} decline, and add one ingress rule that gdf will print.`,
  );
  return askYesOrNo(`Join ${group.id}?`);
};

export const describeAdmittedGroup = ({ id, name, reach }: AdmittedGroup): string =>
  `${id} (${name})${reach.length > 0 ? `, which also reaches ${abbreviateNames(reach)}` : ''}`;
