import { advice, aws, switchName } from '../contract/advice.ts';
import type { PageCommand } from '../contract/message.ts';
import type { WritePause } from '../contract/write-pause.ts';
import { gdfCommand } from '../paging/pages/gdf-command.ts';
import type { Problem, ProblemName } from '../problems/problem.ts';
import { pauseLimitCauses } from '../shared/pause-limits.ts';
import { formatDateTime, formatDuration } from '../shared/time.ts';
import type { Observation } from '../state/observation.ts';
import { describePause, getObservedPause } from '../state/write-pause.ts';
import { maxSwitchoverPauseMs } from './write-pause.ts';

/** The problems as which an old primary is paged until it has been demoted. */
const symptoms: readonly ProblemName[] = ['NotDemoted', 'RolesUnclear', 'Unconfirmed', 'PrimaryUnpublished'];

/** Returns the problems of a pass, with what operators must know about a pause of this Region's writes. */
export const withWritePause = (observation: Observation, problems: readonly Problem[]): readonly Problem[] => {
  const pause = getObservedPause(observation);
  if (!pause) return withEndedPause(observation, problems);
  const { localRegion, groups } = observation;
  // No test write was sent, and the cluster needs no repair.
  const otherProblems = problems.filter(({ reason }) => reason !== 'TakesNoWrites');
  if (pause.reason === 'switchover')
    return groups.get(pause.to)?.outcome === 'answered'
      ? otherProblems
      : [toSwitchoverProblem(observation, pause), ...otherProblems];
  const fact = `Writes to ${localRegion} have been paused since ${formatDateTime(pause.since)}, so clients that still write there hang. The pause ends when ${localRegion} is demoted, or if ${pause.to} fails.`;
  const command = buildResumeCommand(observation, `If clients must write to ${localRegion}, and may lose those writes`);
  return otherProblems.map((problem) =>
    symptoms.includes(problem.reason)
      ? { ...problem, facts: [fact, ...(problem.facts ?? [])], commands: [command, ...(problem.commands ?? [])] }
      : problem,
  );
};

const withEndedPause = ({ localRegion, incident }: Observation, problems: readonly Problem[]): readonly Problem[] => {
  const limit = incident.writePause?.endedBy;
  if (!limit) return problems;
  const fact = `Writes to ${localRegion} were paused, but were resumed because ${pauseLimitCauses[limit]}.`;
  return problems.map((problem) =>
    symptoms.includes(problem.reason) || problem.reason === 'PromotionPending'
      ? { ...problem, facts: [fact, ...(problem.facts ?? [])] }
      : problem,
  );
};

const toSwitchoverProblem = (observation: Observation, pause: WritePause): Problem => {
  const { localRegion } = observation;
  const { to } = pause;
  return {
    reason: 'WritesPaused',
    detail: `${describePause(pause, localRegion)}, and ${localRegion} cannot reach ${to}`,
    action: `Check whether ${to} has become the primary. If it has, send your applications there.`,
    facts: [
      `The witness can reach ${to}. The pause ends when ${localRegion} is demoted or ${to} fails, and otherwise ${formatDuration(maxSwitchoverPauseMs)} after it began.`,
    ],
    commands: [buildResumeCommand(observation, `If clients cannot wait, and may lose their writes to ${localRegion}`)],
  };
};

/** Without `--region`, the new primary would lose its automation too. */
const buildResumeCommand = ({ name, localRegion: region }: Observation, label: string): PageCommand => ({
  label: `${label}, turn off its automation to resume them`,
  condition: 'if',
  gdf: gdfCommand('pause', name, { region }),
  command: advice`${aws('ssm put-parameter')} --region ${region} --name ${switchName(name)} --type String --overwrite --value off`,
});
