import { getNextStep } from '../../../functions/advice/next-step.ts';
import type { Step, StepCode } from '../../../functions/advice/step.ts';
import { describeStep } from '../../../functions/advice/step-text.ts';
import type { Advice, Severity } from '../../../functions/contract/advice.ts';
import { advice } from '../../../functions/contract/advice.ts';
import { reasonPlaceholder } from '../../../functions/contract/placeholders.ts';
import { gdfCommand } from '../../../functions/paging/pages/gdf-command.ts';
import { rebuildSection } from '../../../functions/shared/runbook-link.ts';
import { formatRetryHint } from '../../aws/retry-hint.ts';
import type { PrintOptions } from '../../output/format-advice.ts';
import { formatRunbookReference } from '../../output/format-advice.ts';
import { isDenied } from '../status/notes.ts';
import type { Action, NextStep } from '../status/steps.ts';
import { buildWatchHint, fixDenial } from '../status/steps.ts';
import { collectStatusFacts } from './facts.ts';
import { listRegionReads } from './read-region.ts';
import type { Status } from './read-status.ts';

/** Returns a datastore's next step, including its command. Undefined if no action is needed. Pure. */
export const findNextStep = (status: Status, options: PrintOptions): (NextStep & Pick<Step, 'code'>) | undefined => {
  const step = getNextStep(collectStatusFacts(status));
  if (step.code === 'Nothing') return undefined;
  const [action, severity] = stepKinds[step.code] ?? ['fix', 'blocker'];
  const command = describeCommand(step, status.name, options);
  const summary =
    step.code === 'EndCooldown' ? 'Until the cooldown ends, you must fail over manually in a new outage.' : undefined;
  const nextStep = { code: step.code, action, severity, text: describeStep(step), summary, command };
  const needsAccess = action === 'retry' && isDenied([status.record, ...status.regions.flatMap(listRegionReads)]);
  return needsAccess ? { ...nextStep, ...fixDenial } : nextStep;
};

/** Any other step is a repair that the next failover depends on. */
const stepKinds: { readonly [Code in StepCode]?: readonly [Action, Severity] } = {
  Rebuild: ['stop writes', 'loss'],
  KeepWritersAway: ['stop writes', 'loss'],
  FindPrimary: ['check', 'loss'],
  Answer: ['approve', 'outage'],
  ChooseRequest: ['approve', 'outage'],
  AnswerThoughServed: ['decline', 'loss'],
  FailOver: ['decide', 'outage'],
  Publish: ['publish', 'outage'],
  FailOverIfLost: ['check', 'outage'],
  DeferTo: ['check', 'outage'],
  CheckSeparated: ['check', 'outage'],
  AskClients: ['check', 'outage'],
  CheckClients: ['check', 'stranded'],
  CheckLink: ['check', 'blocker'],
  CheckReconcile: ['check', 'blocker'],
  Deploy: ['deploy', 'blocker'],
  Correct: ['fix', 'warning'],
  PointClients: ['fix', 'warning'],
  PointDnsClients: ['fix', 'warning'],
  ReadAlarm: ['check', 'warning'],
  Resume: ['resume', 'warning'],
  LookAgain: ['retry', 'warning'],
  FollowRun: ['wait', 'warning'],
  FollowGameDay: ['wait', 'warning'],
  AwaitPublication: ['wait', 'warning'],
  AwaitChecks: ['wait', 'warning'],
  AwaitChange: ['wait', 'warning'],
  AwaitPromotion: ['wait', 'warning'],
  AwaitOutageEnd: ['wait', 'warning'],
  AwaitRegion: ['wait', 'reminder'],
  AwaitEnd: ['wait', 'reminder'],
  AwaitReadiness: ['wait', 'reminder'],
  AwaitRecheck: ['wait', 'reminder'],
  EndCooldown: ['acknowledge', 'reminder'],
};

const describeCommand = (step: Step, name: string, { flags, config }: PrintOptions): Advice | undefined => {
  const formatReference = (heading: string): string => `See: ${formatRunbookReference(config, heading)}`;
  switch (step.code) {
    case 'LookAgain':
      return formatRetryHint(`status ${name}`, flags);
    case 'Answer':
      return advice`To respond: ${gdfCommand('approve', name)}`;
    case 'AnswerThoughServed':
      return advice`To decline: ${gdfCommand('approve', name, { region: step.region, decline: true, reason: reasonPlaceholder })}`;
    case 'ChooseRequest':
      return advice`To respond: ${gdfCommand('approve', name, { region: 'REGION' })}`;
    case 'AwaitPublication':
    case 'AwaitChecks':
    case 'AwaitChange':
    case 'AwaitPromotion':
    case 'FollowRun':
    case 'FollowGameDay':
      return buildWatchHint(name);
    case 'Publish':
      return advice`To publish it: ${gdfCommand('failover', name, { region: step.region })}`;
    case 'FailOver':
    case 'FailOverIfLost':
      return advice`To see what a failover would do: ${gdfCommand('plan', name, { region: step.region })}`;
    case 'WatchObstacle':
      return advice`To see the cause: ${gdfCommand('ready', name)}`;
    case 'Resume':
      return advice`To resume: ${gdfCommand('resume', name)}`;
    case 'EndCooldown':
      return advice`To end the cooldown: ${gdfCommand('acknowledge', name)}`;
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
