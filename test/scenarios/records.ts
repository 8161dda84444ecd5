import type { Scenario, Stage } from '../stage/stage.ts';
import { afterStep, losePrimary, minute, staysFor, untilPublished } from './moves.ts';

const foreign = 'cache.example.org';
/** Whether the DNS record points to the host that this Region publishes. */
const recordPointsTo = (stage: Stage, region: string): boolean =>
  stage.see.record() === stage.see.published(region)?.primary;

/** DNS records that operators change, and outages of Route 53's control plane. */
export const records: readonly Scenario[] = [
  {
    name: 'record-edited-by-a-human',
    about:
      'Someone points the DNS record to a host that is not a member: the record is left unchanged, and a page is sent.',
    play: async (stage) => {
      await stage.people.editRecord(foreign);
      await staysFor(stage, 6 * minute);
      if (stage.see.record() !== foreign) throw new Error('a foreign record was overwritten');
    },
    expect: { promotions: 0, primary: 'us-east-1', converges: false, pages: ['RecordConflict'] },
  },
  {
    name: 'record-edited-by-a-human-meanwhile',
    about:
      'Someone changes the record between promotion and publication: the parameter is published, the record is left alone, and a page is sent.',
    play: async (stage) => {
      stage.network.route53('up');
      afterStep(stage, { step: 'PromoteRegion' }, () => stage.people.editRecord(foreign));
      losePrimary(stage);
      await untilPublished(stage);
      await stage.advance(5 * minute);
      if (stage.see.record() !== foreign) throw new Error('a foreign record was overwritten');
    },
    expect: { promotions: 1, primary: 'us-west-2', converges: false, pages: ['RecordConflict'] },
  },
  {
    name: 'record-led-to-the-other-member-by-a-human',
    about: 'Someone points the DNS record to the secondary, which was never published: Reconcile points it back.',
    play: async (stage) => {
      await stage.people.editRecord('sessions-usw2.sbx001.ng.0001.usw2.cache.amazonaws.com');
      await stage.until('the record is back', () => recordPointsTo(stage, stage.primary), { within: 3 * minute });
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'record-deleted-by-a-human',
    about: 'Someone deletes the record: Reconcile creates it again.',
    play: async (stage) => {
      await stage.people.deleteRecord();
      await stage.until('the record is back', () => recordPointsTo(stage, stage.primary), { within: 10 * minute });
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'epoch-record-deleted-by-a-human',
    about: 'Someone deletes the epoch record next to the DNS record: Reconcile recreates it.',
    play: async (stage) => {
      await stage.people.deleteEpochRecord();
      await staysFor(stage, 6 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'route53-up-in-a-loss',
    about: "Route 53's control plane is up although us-east-1 is down: the record is changed in the same run.",
    play: async (stage) => {
      stage.network.route53('up');
      losePrimary(stage);
      await untilPublished(stage);
      await stage.until('the record follows', () => recordPointsTo(stage, stage.preferred), { within: 5 * minute });
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'route53-down-after-a-loss',
    about:
      'The Route 53 control plane stays down after the Region recovers: a page is sent, and the DNS record is updated later.',
    play: async (stage) => {
      stage.network.route53('down');
      losePrimary(stage);
      await untilPublished(stage);
      stage.network.heal(stage.primary);
      await stage.advance(15 * minute);
      stage.network.route53('up');
      await stage.until('the record follows', () => recordPointsTo(stage, stage.preferred), { within: 10 * minute });
    },
    expect: { promotions: 1, primary: 'us-west-2', pages: ['DNS record was not changed', 'RecordNotChanged'] },
  },
];
