import type { Advice } from '../../contract/advice.ts';
import { advice } from '../../contract/advice.ts';
import type { Cluster } from '../../contract/backup-clusters.ts';
import type { PageCommand, PageRequest } from '../../contract/message.ts';
import { toGdfCommand } from '../../paging/pages/gdf-command.ts';
import type { Restore } from './actions.ts';
import { compareForCutover } from './check.ts';
import { asDryRun, listDeletionCommands, toCutoverRequest, toRequest } from './commands.ts';
import type { Route } from './plan.ts';
import type { Situation } from './situation.ts';
import { getSlot } from './situation.ts';
import type { Slot } from './slots.ts';
import { cutoverRiskCaveat, offerCutover } from './wording.ts';

/** The runs and commands that the advice for an outage offers. */

/** A run to start, or an AWS CLI command. */
export type Offer = (PageRequest | PageCommand) & {
  /** The line that gdf prints instead. `false` if it needs none, because a dry run covers it. */
  readonly terminal?: Advice | false | undefined;
};

export const toRestoreLabel = ({ empty, backup = 'the latest backup' }: Restore): string =>
  `To restore ${empty ? 'it without data' : backup}`;

/** The restore or the dry run that follows a prerequisite. */
export const listLaterRuns = (situation: Situation, { steps }: Route, condition: string): readonly Offer[] =>
  steps
    .filter((step) => step.kind === 'restore' || step.kind === 'preview')
    .flatMap((run): readonly Offer[] => {
      const request = { ...toRequest(situation, run), condition: 'once' } as const;
      const dryRun = { ...asDryRun(request), label: `To see what the run would do, ${condition}` };
      return run.kind === 'restore' && !steps.some(({ kind }) => kind === 'chooseBackup')
        ? [
            { ...dryRun, terminal: false },
            { ...request, label: `${toRestoreLabel(run)}, ${condition}`, purpose: 'Restore' },
          ]
        : [dryRun];
    });

export const nameWhenWritable = ({ id, contents }: Slot): string =>
  contents?.errorCode === undefined ? id : `${id} once it accepts writes`;

/** gdf stops a restore if it can reach a cache that still has its data, but it never stops a cutover. */
export const listCutoverOffers = (situation: Situation, slot: Slot): readonly Offer[] => {
  const { region, condition } = { ...situation.active };
  const isUnseen = condition === 'unseen';
  const isEmpty = compareForCutover(situation, slot).isEmpty;
  const isRejecting = slot.contents?.errorCode !== undefined;
  const conditions = [
    ...(isEmpty ? ['an empty cache is better than none'] : ['its data is intact and recent enough']),
    ...(isUnseen ? [`the cache in ${region} is not responding, even with an error such as OOM`] : []),
  ];
  const label = `To move clients to ${nameWhenWritable(slot)}, if ${conditions.join(', and ')}`;
  const request = toCutoverRequest(situation, slot, { accept: isEmpty });
  return [
    { ...asDryRun(request), label: 'To check the cutover', condition: 'if', terminal: false },
    {
      ...request,
      label: isEmpty ? label : `${label} ${cutoverRiskCaveat}`,
      ...(isRejecting ? { condition: 'once' } : { purpose: isUnseen ? 'LeaveWrites' : 'EndOutage', condition: 'if' }),
      terminal: offerCutover(situation, slot),
    },
  ];
};

export const offerReplacement = (situation: Situation, to: Cluster, { target }: Route): Offer => {
  const slot = getSlot(situation, to);
  const restore: Restore = { ...target, kind: 'restore', to };
  const request = toRequest(situation, restore);
  const purpose =
    slot.state === 'failed' ? `To delete ${slot.id}` : `If you do not need any data in ${slot.id}, delete it`;
  return {
    ...request,
    prerequisites: listDeletionCommands(situation, slot, purpose).map(([label, command]) => ({ label, command })),
    label: `${toRestoreLabel(restore)}, once ${slot.id} is deleted`,
    purpose: 'ReplaceCluster',
    condition: 'once',
    // The dry run counts the keys again, and gives the same commands.
    terminal: advice`To check a restore that replaces ${slot.id}, and see its steps: ${toGdfCommand(asDryRun(request))}`,
  };
};
