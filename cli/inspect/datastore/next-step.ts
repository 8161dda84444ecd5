import { getNextStep } from '../../../functions/advice/next-step.ts';
import type { Step } from '../../../functions/advice/step.ts';
import { describeStepIfAny } from '../../../functions/advice/step-text.ts';
import { print } from '../../../functions/contract/advice.ts';
import type { Config } from '../../../functions/contract/config.ts';
import type { Deployment } from '../../../functions/contract/deployment.ts';
import { reasonPlaceholder } from '../../../functions/contract/placeholders.ts';
import { rebuildSection } from '../../../functions/shared/runbook-link.ts';
import { formatRetryHint } from '../../aws/retry-hint.ts';
import { formatRunbookReference } from '../../output/format-advice.ts';
import { gdf } from '../../output/programs.ts';
import { collectStatusFacts } from './facts.ts';
import type { Status } from './read-status.ts';

/** The context that makes a hint usable on this machine: the command's options and the runbook URL. */
export interface Hints {
  readonly flags: string;
  readonly config: Pick<Config, 'runbook'> & Deployment;
}

/** Describes the next step, including its command. Undefined if no action is needed. Pure. */
export const describeNextStep = (status: Status, hints: Hints): string | undefined => {
  const step = getNextStep(collectStatusFacts(status));
  const description = describeStepIfAny(step);
  return (
    description &&
    [print(hints.config, description), describeCommand(step, { ...hints, name: status.name }) ?? []].flat().join(' ')
  );
};

const describeCommand = (
  step: Step,
  { name, flags, config }: Hints & { readonly name: string },
): string | undefined => {
  const formatCommand = (command: string, options = ''): string => `${gdf} ${command} ${name}${options}${flags}`;
  const formatReference = (heading: string): string => `See: ${formatRunbookReference(config, heading)}`;
  switch (step.code) {
    case 'LookAgain':
      return formatRetryHint(`status ${name}`, flags);
    case 'Answer':
      return `To respond: ${formatCommand('approve')}`;
    case 'AnswerThoughServed':
      return `To decline: ${formatCommand('approve', ` --region ${step.region} --decline --reason '${reasonPlaceholder}'`)}`;
    case 'ChooseRequest':
      return `To respond: ${formatCommand('approve', ' --region REGION')}`;
    case 'AwaitPublication':
    case 'AwaitChecks':
    case 'AwaitChange':
    case 'AwaitPromotion':
    case 'FollowRun':
    case 'FollowGameDay':
      return `To watch it: ${formatCommand('status', ' --watch')}`;
    case 'Publish':
      return `To publish it: ${formatCommand('failover', ` --region ${step.region}`)}`;
    case 'FailOver':
    case 'FailOverIfLost':
      return `To see what a failover would do: ${formatCommand('plan', ` --region ${step.region}`)}`;
    case 'WatchObstacle':
      return `To see the cause: ${formatCommand('ready')}`;
    case 'Resume':
      return `To resume: ${formatCommand('resume')}`;
    case 'EndCooldown':
      return `To end the cooldown: ${formatCommand('acknowledge')}`;
    case 'CorrectLogin':
      return formatReference('PrimaryOutOfReach');
    case 'Rebuild':
      return formatReference(rebuildSection);
    case 'KeepWritersAway':
    case 'FindPrimary':
      return formatReference('RolesUnclear');
    default:
      return undefined;
  }
};
