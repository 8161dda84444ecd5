import { wordsOf } from '../../advice/words.ts';
import { type Advice, advice, stating } from '../../contract/advice.ts';
import { hasServices, regionsWithServices, serviceName, servicesOf } from '../../contract/ecs-services.ts';
import type { Move } from '../../contract/page.ts';
import { gdfCommand } from '../pages/gdf-command.ts';
import type { Cache } from './groups.ts';

/** Follow-up tasks that remain even after a successful cutover. Pure. */

export const restartClients = (cache: Cache | undefined): Advice =>
  stating(
    'RestartClients',
    `Restart ${cache && hasServices(cache) ? 'any applications not listed in ecsServices' : 'your applications'}, unless they pick up the new endpoint automatically.`,
  );

/** A paused Region does not copy the new parameter, so its clients keep using the old primary. */
export const resume = (name: string): Advice =>
  advice`Automation is paused, so paused Regions will not pick up the new endpoint. To resume it: ${gdfCommand('resume', name)}`;

/** The closing facts of a cutover page. They state what the ECS services need without promising a restart. */
export const moveNotes = (
  move: Move,
  { name, cache }: { name: string; cache: Cache | undefined },
): readonly Advice[] => {
  const list = cache && hasServices(cache) ? listOf(cache) : undefined;
  if (move.stage === 'offered')
    return list
      ? [`These ECS services need a restart to pick up the new endpoint, which takes several minutes: ${list}.`]
      : [];
  if (move.stage === 'past') return [];
  return [
    ...(list ? [advice`Listed ECS services: ${list}. To check their status: ${gdfCommand('status', name)}`] : []),
    holdApplies,
    ...cooldownLines(move),
  ];
};

/**
 * The user's infrastructure code still specifies the old primary, and no function can tell whether it is protected
 * against that drift.
 */
export const holdApplies =
  'If Terraform or CloudFormation manages the cache, review the plan before the next apply, because it could undo this change.';

const cooldownLines = ({ cooldown }: Move): readonly Advice[] => {
  if (!cooldown?.cooldownSeconds) return [];
  const until = Date.parse(cooldown.promotedAt) + cooldown.cooldownSeconds * 1000;
  return [wordsOf({ code: 'EndCooldown', until })];
};

const listOf = (cache: Cache): string =>
  regionsWithServices(cache)
    .map((region) => `${servicesOf(cache, region).map(serviceName).join(', ')} in ${region}`)
    .join('; ');
