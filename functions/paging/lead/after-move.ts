import { wordsOf } from '../../advice/words.ts';
import { type Advice, advice, stating } from '../../contract/advice.ts';
import { hasServices, regionsWithServices, serviceName, servicesOf } from '../../contract/ecs-services.ts';
import type { Move } from '../../contract/page.ts';
import { gdfCommand } from '../pages/gdf-command.ts';
import type { Cache } from './groups.ts';

/** What a move leaves to do, even if all goes well. All of it is pure. */

export const restartClients = (cache: Cache | undefined): Advice =>
  stating(
    'RestartClients',
    `Restart ${cache && hasServices(cache) ? 'the applications that are not listed in ecsServices' : 'your applications'}, unless they follow the endpoint by themselves.`,
  );

/** A paused Region does not copy the new parameter, so its clients stay with the old primary. */
export const resume = (name: string): Advice =>
  advice`Automation is paused, and a paused Region does not follow this move. To resume it: ${gdfCommand('resume', name)}`;

/** The facts that end the page of a move. They say what services need, and promise no restart. */
export const moveNotes = (
  move: Move,
  { name, cache }: { name: string; cache: Cache | undefined },
): readonly Advice[] => {
  const list = cache && hasServices(cache) ? listOf(cache) : undefined;
  if (move.stage === 'offered')
    return list ? [`These ECS services get a new host only with a restart, which takes minutes: ${list}.`] : [];
  if (move.stage === 'past') return [];
  return [
    ...(list ? [advice`Listed ECS services: ${list}. To see whether they follow: ${gdfCommand('status', name)}`] : []),
    holdApplies,
    ...cooldownLines(move),
  ];
};

/** The user's own code still names the old primary. No function can see whether it is protected. */
export const holdApplies =
  'If Terraform or CloudFormation manages the cache, hold its next apply until you have read the plan: it can undo this move.';

const cooldownLines = ({ cooldown }: Move): readonly Advice[] => {
  if (!cooldown?.cooldownSeconds) return [];
  const until = Date.parse(cooldown.promotedAt) + cooldown.cooldownSeconds * 1000;
  return [wordsOf({ code: 'EndCooldown', until })];
};

const listOf = (cache: Cache): string =>
  regionsWithServices(cache)
    .map((region) => `${servicesOf(cache, region).map(serviceName).join(', ')} in ${region}`)
    .join('; ');
