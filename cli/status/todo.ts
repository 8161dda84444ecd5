import { nextStep } from '../../functions/advice/next-step.ts';
import type { Step } from '../../functions/advice/step.ts';
import { todoFor } from '../../functions/advice/words.ts';
import { print } from '../../functions/contract/advice.ts';
import type { Config } from '../../functions/contract/config.ts';
import type { Deployment } from '../../functions/contract/deployment.ts';
import { unexplained } from '../../functions/contract/placeholders.ts';
import { rebuilding } from '../../functions/shared/runbook-link.ts';
import { whereToRead } from '../audience.ts';
import { lookAgain } from '../look-again.ts';
import { gdf } from '../programs.ts';
import { factsOfStatus } from './facts.ts';
import type { Status } from './read-status.ts';

/** The context that makes a hint usable on this machine: the command's options and the runbook URL. */
export interface Hints {
  readonly flags: string;
  readonly config: Pick<Config, 'runbook'> & Deployment;
}

/** Describes the next step, including its command. Undefined if no action is needed. Pure. */
export const todoOf = (status: Status, hints: Hints): string | undefined => {
  const step = nextStep(factsOfStatus(status));
  const words = todoFor(step);
  return words && [print(hints.config, words), howTo(step, { ...hints, name: status.name }) ?? []].flat().join(' ');
};

const howTo = (step: Step, { name, flags, config }: Hints & { readonly name: string }): string | undefined => {
  const typed = (command: string, options = ''): string => `${gdf} ${command} ${name}${options}${flags}`;
  const see = (heading: string): string => `See: ${whereToRead(config, heading)}`;
  switch (step.code) {
    case 'LookAgain':
      return lookAgain(`status ${name}`, flags);
    case 'Answer':
      return `To respond: ${typed('approve')}`;
    case 'AnswerThoughServed':
      return `To decline: ${typed('approve', ` --region ${step.region} --decline --reason '${unexplained}'`)}`;
    case 'ChooseRequest':
      return `To respond: ${typed('approve', ' --region REGION')}`;
    case 'AwaitPublication':
    case 'AwaitChecks':
    case 'AwaitChange':
    case 'AwaitPromotion':
    case 'FollowRun':
    case 'FollowGameDay':
      return `To watch it: ${typed('status', ' --watch')}`;
    case 'Publish':
      return `To publish it: ${typed('failover', ` --region ${step.region}`)}`;
    case 'FailOver':
    case 'FailOverIfLost':
      return `To see what a failover would do: ${typed('plan', ` --region ${step.region}`)}`;
    case 'WatchObstacle':
      return `To see the cause: ${typed('ready')}`;
    case 'Resume':
      return `To resume: ${typed('resume')}`;
    case 'EndCooldown':
      return `To end the cooldown: ${typed('acknowledge')}`;
    case 'CorrectLogin':
      return see('PrimaryOutOfReach');
    case 'Rebuild':
      return see(rebuilding);
    case 'KeepWritersAway':
    case 'FindPrimary':
      return see('RolesUnclear');
    default:
      return undefined;
  }
};
