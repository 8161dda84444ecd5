import { expect, test } from '@jest/globals';
import { names } from '../../functions/contract/names.ts';
import { minuteMs } from '../../functions/shared/time.ts';
import { untilApprovalRequested } from '../scenarios/moves.ts';
import { backUpAll, initDefaults } from '../stage/nights.ts';
import type { Stage } from '../stage/stage.ts';
import { shortenDelays } from './moving-application.ts';
import { away, home, saying, told } from './with-gdf.ts';

type Input = Record<string, unknown>;

/** Starts an execution with exactly this input, and returns its output, or its error as `summary`. */
const paste = async (stage: Stage, input: Input, { workflow = String(names.stateMachine), region = away } = {}) => {
  const arn = await stage.people.start(region, { datastore: undefined, ...input }, { workflow });
  const end = () =>
    stage.history.entries.findLast(
      ({ kind, name, detail }) => kind === 'execution' && name !== 'RUNNING' && arn.endsWith(`:${detail?.execution}`),
    );
  await stage.until('the execution ends', () => end() !== undefined, { within: 60 * minuteMs });
  const { output, cause } = { ...end()?.detail };
  return output ? JSON.parse(String(output)) : { summary: cause };
};
const lastPage = ({ see }: Stage, subject: RegExp): string =>
  String(see.pages().findLast(({ detail }) => subject.test(String(detail?.subject)))?.detail?.message);
const inputsIn = (page: string): Input[] => (page.match(/^\{.*\}$/gm) ?? []).map((line) => JSON.parse(line));
const request = { datastore: 'sessions' };

test('in a partition, nothing with a placeholder promotes, and each refusal says what to edit', () =>
  told(initDefaults, async (stage, gdf) => {
    stage.network.cut(home, away);
    await untilApprovalRequested(stage);
    const { overrideWith } = await paste(stage, request);
    for (const subject of [/^APPROVE/, /^HELD/])
      expect(lastPage(stage, subject)).toMatch(/replace any placeholder first/);

    for (const edit of [{}, { requestedBy: 'ada' }, { reason: 'the writers are stopped' }])
      expect(await paste(stage, { ...overrideWith, ...edit })).toMatchObject({
        outcome: 'held',
        summary: expect.stringMatching(/primary may be serving.*replace YOUR NAME and YOUR REASON/),
        overrideWith,
      });
    expect(lastPage(stage, /^HELD/)).toMatch(/The override was not applied/);
    const line = lastPage(stage, /^HELD/).match(/^gdf failover .*/m)?.[0];
    expect(await gdf(`${line} --yes`)).toMatchObject(saying(1, /The override was not applied/));

    await stage.people.approve(away, 'YOUR NAME');
    await stage.advance(minuteMs);
    expect(lastPage(stage, /^HELD/)).toMatch(/an approval must have your name/);
    expect(stage.see.writer()).toBe(home);

    const edited = { ...overrideWith, requestedBy: 'ada', reason: 'the writers are stopped' };
    expect(await paste(stage, edited)).toMatchObject({ outcome: 'lossy' });
    expect(lastPage(stage, /FAILED OVER/)).toMatch(/writes were interrupted for at most/);
    expect((await gdf('gdf report sessions --json')).result).toMatch(
      /Clients in us-east-1 may have kept writing there/,
    );
  }));

test('after the loss of a Region, a held run points to the open request, and an unedited override promotes', () =>
  told(initDefaults, async (stage) => {
    stage.network.blackout(home);
    await untilApprovalRequested(stage);
    const [approval = {}] = inputsIn(lastPage(stage, /^APPROVE/));
    const pointer = /An approval request is open until \S+ UTC\. To answer it, start "failover-approval"/;
    expect((await paste(stage, { ...request, dryRun: true })).summary).toMatch(pointer);
    const held = await paste(stage, request);
    expect(held.summary).toMatch(pointer);
    expect(lastPage(stage, /^HELD/).split('\n')[1]).toMatch(pointer);
    expect(JSON.stringify(held) + lastPage(stage, /^HELD/)).not.toContain(approval.request);

    expect(await paste(stage, held.overrideWith, { workflow: names.approval })).toEqual({
      summary: 'This input is for the "failover" state machine. Start it there instead.',
    });
    expect((await paste(stage, approval)).summary).toMatch(/^This input is for the "failover-approval" state machine/);
    expect(await paste(stage, held.overrideWith)).toMatchObject({ outcome: 'lossy' });
  }));

test('the inputs in the list of remaining tasks, and in the outputs, bring a restored cache home', () =>
  told({ ...initDefaults, profile: 'economy', shape: 'application' }, async (stage, gdf) => {
    shortenDelays(stage);
    await backUpAll(stage, gdf);
    stage.network.blackout(home);
    await stage.advance(5 * minuteMs);
    const [restore, catalog] = [names.restore, stage.of('catalog')];
    expect(await paste(stage, { cache: 'catalog' }, { workflow: restore })).toMatchObject({ outcome: 'restored' });
    stage.network.heal(home);
    await stage.advance(40 * minuteMs);

    const inputs = inputsIn(lastPage(stage, /^TO DO/)).filter(({ cache }) => cache);
    const [backupInput = {}, restoreInput] = inputs;
    const { backup } = await paste(stage, backupInput, { workflow: names.backup });
    await stage.advance(5 * minuteMs);
    const prepared = await paste(stage, { ...restoreInput, backup }, { workflow: restore, region: home });
    expect(prepared.summary).toMatch(/'nextRuns' has the input/);
    const startNext = ({ nextRuns: [{ input, region, stateMachine }] }: typeof prepared) =>
      paste(stage, input, { workflow: stateMachine, region });
    const dryRun = await startNext(prepared);
    expect(dryRun).toMatchObject({ outcome: 'planned' });
    expect(await startNext(dryRun)).toMatchObject({ outcome: 'published' });
    expect(catalog.see.published(home)?.primaryRegion).toBe(home);
  }));

test("a switchover's dry run gives the real input, and warns that the services in its Region have no tasks", () =>
  told({ ...initDefaults, ecsServices: true }, async (stage) => {
    stage.ecs.change(stage.ecs.web(away), { desiredCount: 0 });
    await stage.advance(5 * minuteMs);
    await paste(stage, { ...request, mode: 'switchover', dryRun: true });
    expect(lastPage(stage, /^DRY RUN/)).toMatch(/ECS services in us-west-2 have no tasks/);
    const [input = {}] = inputsIn(lastPage(stage, /^DRY RUN/));
    expect(await paste(stage, input)).toMatchObject({ outcome: 'lossless' });
  }));
