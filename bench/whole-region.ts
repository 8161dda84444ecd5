import { respondToAllRequests } from '../cli/operate/approve/respond-to-all.ts';
import { maxConcurrentMoves } from '../cli/operate/failover/plan-promotion.ts';
import type { Policy } from '../functions/contract/policy.ts';
import { recordedDialogue } from '../test/cli/recorded-dialogue.ts';
import { minute } from '../test/scenarios/moves.ts';
import { helpPagesOf, limitByQuotas, publicationsIn } from '../test/scenarios/quotas.ts';
import { type Scenario, type Stage, simulateRun } from '../test/simulation.ts';
import { expectGdfOutput } from '../test/stage/actors/gdf.ts';
import { problemsOf } from '../test/stage/verdict.ts';
import { printTable, type Row } from './table.ts';

const count = 39;
const note = `${count} datastores with the economy profile, simulated under the quotas in test/scenarios/quotas.ts.`;

/**
 * Measures how the runs for 39 datastores publish their endpoints when their Region goes down. The operator responds
 * with `approve --all`.
 */
export const lostRegion = (automation: Policy['automation']) => async (): Promise<void> => {
  const { row } = await runScenario({ automation }, async (stage) => {
    const { preferred, see } = stage;
    stage.network.blackout(stage.primary);
    if (automation === 'approve') {
      const approvalRequests = () =>
        see.pages(preferred).filter(({ detail }) => String(detail?.subject).startsWith('APPROVE?'));
      await stage.until('all approval requests', () => approvalRequests().length >= count, {
        within: 10 * minute,
        every: 5000,
      });
      await respondToAllRequests(stage.session, { by: 'ada' }, recordedDialogue());
    }
    const published = () => publicationsIn(stage, preferred);
    // Anything still unpublished by then shows up in the table.
    await stage.until('all', () => published().length >= count, { within: 10 * minute, every: 5000 }).catch(() => {});
    await stage.advance(15_000);
    const times = published().map(({ at }) => at);
    return {
      automation,
      'published by their runs': times.length,
      'first to last s': seconds(Math.max(...times) - Math.min(...times)),
      'HELP pages': helpPagesOf(stage),
    };
  });
  printTable('An outage of a Region with all its datastores', [row], [note]);
};

/** Measures `gdf move` with 39 datastores, from starting the command until it prints its last table. */
export const plannedMove = async (): Promise<void> => {
  const { row, writes } = await runScenario({}, async (stage) => {
    const startedAt = stage.now();
    await expectGdfOutput(stage, `gdf move --region ${stage.preferred}`, { status: 0, words: /All \d+ caches/ });
    const tookMs = stage.now() - startedAt;
    const roundsMs = Math.ceil(count / maxConcurrentMoves) * stage.elasticache.delays.promotionVisible;
    return { 'took s': seconds(tookMs), 'promotions s': seconds(roundsMs), ratio: (tookMs / roundsMs).toFixed(2) };
  });
  const rows = [{ ...row, 'writes acknowledged': writes.acknowledged, 'writes lost': writes.lost }];
  printTable('A planned move', rows, [
    `${note} "promotions" is the time that ElastiCache itself takes for eight rounds.`,
  ]);
};

const seconds = (ms: number): number => Math.round(ms / 1000);

/** Simulates one run, and throws if it violated a guarantee. */
const runScenario = async (policy: Partial<Policy>, play: (stage: Stage) => Promise<Row>) => {
  let row: Row = {};
  const scenario: Scenario = {
    name: 'whole-region',
    about: note,
    shape: 'most',
    profile: 'economy',
    policy,
    pace: { writeEveryMs: 5000, lookEveryMs: 10_000 },
    play: async (stage) => {
      limitByQuotas(stage);
      row = await play(stage);
    },
    expect: { promotions: count },
  };
  const run = await simulateRun({ seed: 1, scenario });
  const problems = problemsOf(run, scenario);
  if (problems.length > 0) throw new Error(`${JSON.stringify(row)}\n${problems.join('\n')}`);
  return { row, writes: run.writes };
};
