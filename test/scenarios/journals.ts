import type { Scenario } from '../stage/stage.ts';
import { forgetEverything } from './first-day.ts';
import { afterStep, failOverPrimary, losePrimary, minute, staysFor, untilPaged, untilPublished } from './moves.ts';

/** Journals that are empty, restored from an old backup, or partly deleted. */
export const journals: readonly Scenario[] = [
  {
    name: 'first-deploy-with-nothing-published',
    about:
      'Nothing was ever published: the primary publishes itself, the other Region copies it, and the record is created.',
    play: async (stage) => {
      await forgetEverything(stage);
      await untilPublished(stage, stage.primary, 10 * minute);
      await staysFor(stage, 3 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'first-deploy-while-the-primary-is-black',
    about: 'Nothing has ever been published, and the primary Region is down: nothing is published or promoted.',
    play: async (stage) => {
      await forgetEverything(stage);
      losePrimary(stage);
      await staysFor(stage, 8 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'journal-restored-from-a-backup',
    about:
      "The new primary's journal is restored from a backup that predates the promotion: automation stops, and a page is sent.",
    play: async (stage) => {
      const restore = stage.journals.save(stage.preferred);
      await failOverPrimary(stage);
      stage.network.heal(stage.primary);
      await stage.advance(5 * minute);
      restore();
      await staysFor(stage, 6 * minute);
    },
    expect: { promotions: 1, primary: 'us-west-2', pages: ['JournalBehind'] },
  },
  {
    name: 'journal-restored-then-loss',
    about:
      "The secondary's journal is restored from a backup that predates its last promotion, and the primary goes down again: nothing is promoted automatically.",
    policy: { cooldown: 60 },
    play: async (stage) => {
      const restore = stage.journals.save(stage.preferred);
      await failOverPrimary(stage);
      stage.network.heal(stage.primary);
      await stage.advance(5 * minute);
      await stage.people.promote(stage.primary);
      await untilPublished(stage, stage.primary);
      await stage.advance(3 * minute);
      restore();
      losePrimary(stage);
      await stage.advance(8 * minute);
    },
  },
  {
    name: 'journal-restored-people-confirm',
    about:
      'A journal was restored from an old backup, and an operator confirms what is published: it is published again, under a new epoch.',
    play: async (stage) => {
      const restore = stage.journals.save(stage.preferred);
      await failOverPrimary(stage);
      stage.network.heal(stage.primary);
      await stage.advance(5 * minute);
      restore();
      await untilPaged(stage, 'JournalBehind', 10 * minute);
      await stage.people.start(stage.preferred, { override: ['JournalBehind'], requestedBy: 'ann' });
      await stage.advance(5 * minute);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'journal-item-deleted-while-a-run-holds-it',
    about:
      'Someone deletes the claim between assessment and promotion: the run stops before its call, and the next one promotes.',
    play: async (stage) => {
      afterStep(stage, { step: 'AssessHealth' }, () => stage.journals.forget(stage.preferred, 'incident'));
      losePrimary(stage);
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'journal-item-deleted-after-the-call',
    about:
      'Someone deletes the record of the promotion call right after it was made: the call is not repeated, and an operator publishes the new primary.',
    play: async (stage) => {
      afterStep(stage, { step: 'PromoteRegion' }, () => stage.journals.forget(stage.preferred, 'incident'));
      losePrimary(stage);
      await stage.advance(8 * minute);
      await stage.people.start(stage.preferred, { requestedBy: 'ann', override: ['RolesUnclear'] });
      await untilPublished(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'probe-memory-deleted-in-a-loss',
    about: "Someone deletes Probe's stored state while the primary Region is down: nothing is promoted automatically.",
    play: async (stage) => {
      losePrimary(stage);
      await stage.advance(10_000);
      // A running check writes its state back.
      for (const ms of [0, 3000, 3000]) {
        await stage.advance(ms);
        stage.journals.forget(stage.preferred, 'probe');
      }
      await staysFor(stage, 8 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'reconcile-memory-deleted',
    about:
      "An operator promotes the secondary, and someone deletes Reconcile's record of its role: the Regions converge, or a page is sent.",
    play: async (stage) => {
      await stage.people.promote(stage.preferred);
      stage.journals.forget(stage.preferred, 'reconcile');
      await stage.advance(6 * minute);
    },
    expect: { promotions: 0, primary: 'us-west-2' },
  },
];
