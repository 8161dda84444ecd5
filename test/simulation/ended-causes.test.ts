import { expect, test } from '@jest/globals';
import { resolutionNotes } from '../../functions/aws/page-formats.ts';
import { deploymentNames } from '../../functions/contract/deployment.ts';
import { minuteMs } from '../../functions/shared/time.ts';
import { type Incident, incidentsOf, parseAlert } from '../explore/pager.ts';
import { losePrimary, untilApprovalRequested, untilPublished } from '../scenarios/moves.ts';
import {
  failBackup,
  failCreation,
  failedThenGoodBackup,
  failedThenGoodMove,
  failedThenPassedTest,
} from '../stage/ended-causes.ts';
import { backUpAll, initDefaults } from '../stage/nights.ts';
import type { Shape, Stage } from '../stage/stage.ts';
import { shortenDelays } from './moving-application.ts';
import { loseHome, offered } from './several-caches.ts';
import { away, home, told } from './with-gdf.ts';

const asInit = (shape: Shape) => ({ ...initDefaults, profile: 'economy', shape }) as const;

const listIncidents = ({ history, config }: Stage, kind: string): readonly Incident[] =>
  incidentsOf({
    alerts: history.entries
      .filter((entry) => entry.kind === 'notice' && entry.name === deploymentNames(config).pagerTopic)
      .map(parseAlert),
  }).filter(({ key }) => `${key}/`.includes(`/${kind}/`));

const states = (stage: Stage, kind: string) =>
  listIncidents(stage, kind).map(({ resolvedAt }) => (Number.isFinite(resolvedAt) ? 'resolved' : 'open'));

test.each([
  ['backup', 'BACKUP', failedThenGoodBackup, /after the next good backup/],
  ['move', 'FAILED', failedThenGoodMove, /after the next successful restore/],
  ['restore test', 'FAILED', failedThenPassedTest, /when a restore test passes/],
])('the incident of a failed %s is resolved when the next one succeeds', (_, kind, play, note) =>
  told(asInit('spares'), async (stage, gdf) => {
    await backUpAll(stage, gdf);
    await play(stage, gdf);
    expect(states(stage, kind)).toEqual(['resolved']);
    const [incident] = listIncidents(stage, kind);
    expect(incident?.text).toMatch(note);
    expect(Number(incident?.resolvedAt) - Number(incident?.at)).toBeGreaterThan(6 * minuteMs);
  }),
);

test("a suspect backup's incident stays open until a backup is accepted, and the next one opens another", () =>
  told({ shape: 'spares' }, async (stage, gdf) => {
    await backUpAll(stage, gdf);
    const shrink = async (keys: number) => {
      stage.caches.flush(home);
      stage.caches.store(home, keys);
      await gdf('gdf backup catalog');
      await stage.advance(6 * minuteMs);
    };
    await shrink(60);
    expect(states(stage, 'BACKUP')).toEqual(['open']);
    await gdf('gdf backup catalog --accept');
    await stage.advance(2 * minuteMs);
    await shrink(10);
    expect(states(stage, 'BACKUP')).toEqual(['resolved', 'open']);
  }));

test('a good backup in the other Region resolves the incident after a cutover', () =>
  told(asInit('spares'), async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    await failBackup(stage, gdf);
    await loseHome(stage);
    await gdf('gdf restore catalog');
    stage.network.heal(home);
    await stage.advance(20 * minuteMs);
    expect(states(stage, 'BACKUP')).toEqual(['resolved']);
  }));

test("the incident of a datastore's copy is resolved by a backup of the new primary", () =>
  told(asInit('sharded-backups'), async (stage, gdf) => {
    await failBackup(stage.of('archive'), gdf);
    await stage.people.start(away, { mode: 'switchover' });
    await untilPublished(stage, away, 10 * minuteMs);
    await stage.advance(6 * minuteMs);
    expect(states(stage, 'BACKUP')).toEqual(['open']);
    await gdf('gdf backup archive');
    await stage.advance(12 * minuteMs);
    expect(states(stage, 'BACKUP')).toEqual(['resolved']);
  }));

test('a rejected resolution is repeated', () =>
  told(asInit('spares'), async (stage, gdf) => {
    await backUpAll(stage, gdf);
    await failCreation(stage, gdf, '--test');
    const end = stage.faults.add({ service: 'sns', region: away }, { kind: '500-before' });
    expect(await gdf('gdf restore catalog --test')).toMatchObject({ status: 0 });
    end();
    expect(states(stage, 'FAILED')).toEqual(['open']);
    await stage.advance(6 * minuteMs);
    expect(states(stage, 'FAILED')).toEqual(['resolved']);
  }));

test('without the journal, a failed backup opens an incident that asks to be resolved manually', () =>
  told(asInit('spares'), async (stage, gdf) => {
    await backUpAll(stage, gdf);
    stage.faults.add({ service: 'dynamodb', operation: 'UpdateItem', region: home }, { kind: 'timeout-before' });
    await failBackup(stage, gdf);
    expect(listIncidents(stage, 'BACKUP')).toMatchObject([{ text: expect.stringContaining(resolutionNotes.person) }]);
  }));

test('a backup and a passed test do not resolve a failed restore, but a restore in the other Region does', () =>
  told(asInit('spares'), async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    await failCreation(stage, gdf, `--fresh --region ${away}`);
    await gdf('gdf backup catalog');
    await gdf('gdf restore catalog --test');
    stage.caches.kill(home);
    await stage.advance(6 * minuteMs);
    expect(states(stage, 'FAILED')).toEqual(['open']);
    expect(await gdf(`gdf restore catalog --region ${home}`)).toMatchObject({ status: 0 });
    await stage.advance(8 * minuteMs);
    expect(states(stage, 'FAILED')).toEqual(['resolved']);
  }));

test('a restore into an isolated network is resolved by the cutover', () =>
  told({ shape: 'isolated' }, async (stage, gdf) => {
    await backUpAll(stage, gdf);
    stage.caches.pause(home);
    await stage.advance(6 * minuteMs);
    const restore = await gdf(`gdf restore catalog --region ${away}`);
    await stage.advance(11 * minuteMs);
    expect(states(stage, 'RESTORING')).toEqual(['open']);
    await gdf(offered(restore, 'overrides both'));
    expect(states(stage, 'RESTORING')).toEqual(['resolved']);
  }));

test("after a Regional outage, a restore into an isolated network relies on the outage's incident", () =>
  told({ shape: 'isolated' }, async (stage, gdf) => {
    await backUpAll(stage, gdf);
    await loseHome(stage);
    await stage.advance(3 * minuteMs);
    await gdf('gdf restore catalog');
    await stage.advance(11 * minuteMs);
    expect(states(stage, 'RESTORING')).toEqual([]);
    expect(states(stage, 'ALARM')).toEqual(['open']);
    stage.network.heal(home);
    await stage.advance(8 * minuteMs);
    expect(states(stage, 'ALARM')).toEqual(['resolved']);
  }));

test('DEGRADED is resolved once the DNS record has been updated', () =>
  told(initDefaults, async (stage) => {
    stage.network.route53('down');
    losePrimary(stage);
    await untilApprovalRequested(stage);
    await stage.advance(5000);
    await stage.people.approve(away, 'ann');
    await stage.advance(10 * minuteMs);
    expect(states(stage, 'DEGRADED')).toEqual(['open']);
    stage.network.route53('up');
    await stage.advance(4 * minuteMs);
    expect(states(stage, 'DEGRADED')).toEqual(['resolved']);
  }));

test.each(['approved', 'declined', 'expired'])('a request outside an outage is resolved once it is %s', (end) =>
  told(initDefaults, async (stage) => {
    const override = ['DataStillArriving', 'TooFewConfirmations', 'NotPersistent', 'DataUnknown', 'LossAboveLimit'];
    await stage.people.start(away, { override, reason: 'maintenance', requestedBy: 'bob' });
    await untilApprovalRequested(stage);
    await stage.advance(minuteMs);
    expect(states(stage, 'QUESTION')).toEqual(['open']);
    if (end !== 'expired') await stage.people[end === 'approved' ? 'approve' : 'decline'](away, 'ann');
    await stage.advance((end === 'expired' ? 20 : 3) * minuteMs);
    expect(states(stage, 'QUESTION')).toEqual(['resolved']);
  }),
);
