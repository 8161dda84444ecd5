import { describe, expect, test } from '@jest/globals';
import { names } from '../../functions/contract/names.ts';
import { listAddressParameters, listPlainParameters } from '../../functions/publication/plain-copies.ts';
import { minuteMs } from '../../functions/shared/time.ts';
import type { Entry } from '../../sandbox/history.ts';
import { untilPublished } from '../scenarios/moves.ts';
import type { Shape, Stage } from '../stage/stage.ts';
import {
  type Edit,
  east,
  edit,
  europe,
  foreign,
  higher,
  host,
  naming,
  plainHosts,
  regionsWithIncident,
  runWithGuarantees,
  separable,
  separate,
  separated,
  west,
} from './edits.ts';
import { saying, told } from './with-gdf.ts';

const reader: Edit = () => ({ reader: foreign });
const port: Edit = () => ({ port: 6380 });
const noTls: Edit = () => ({ tls: false });
const byHand: Edit = () => ({ byHand: true });
const notSeparated: Edit = () => ({ separated: undefined });
const invalid: Edit = () => ({ owner: 'mallory' });

/** After the edit, every responsive Region republishes its previous endpoint with an epoch that outranks the edit. */
const isRepaired = async (stage: Stage, region: string, edits: readonly Edit[]): Promise<void> => {
  const { see, ecs } = stage;
  const regions = stage.regions.filter((each) => !see.isUnreachable(each));
  const state = () =>
    regions.map((each) => {
      const { epoch: _, promotedAt: __, ...published } = { ...see.published(each) };
      return { published, plain: plainHosts(stage, each), restarts: ecs.restarts(each), record: see.record() };
    });
  const [before, pages] = [state(), see.pages().length];
  await edit(stage, region, edits);
  const edited = see.published(region)?.epoch.counter ?? 0;
  await stage.advance(4 * minuteMs);
  expect(state()).toEqual(before);
  for (const each of regions) expect(see.published(each)?.epoch.counter).toBeGreaterThanOrEqual(edited);
  expect(regionsWithIncident(stage)).toEqual([region]);
  const advice = see
    .pages()
    .slice(pages)
    .flatMap(({ detail }) => String(detail?.message).split('\n'));
  expect(advice.filter((line) => line.includes(foreign) && /^What to do|should point/.test(line))).toEqual([]);
};

describe('an edit to the endpoint parameter is repaired, does not spread, and opens an incident', () => {
  test.each<[string, Shape, string, Edit[]]>([
    ['a host at the primary', 'two', east, [host]],
    ['a host that is called separated', 'two', east, [host, separated]],
    ['the same by hand, under a higher epoch', 'two', east, [host, separated, byHand, higher]],
    ['a host under a higher epoch, at the standby', 'two', west, [host, higher]],
    ['only the reader', 'two', west, [reader, higher]],
    ['only the port', 'two', west, [port, higher]],
    ['a separated host at the standby', 'two', west, [host, separated, higher]],
    ['a separated host of the standby', 'two', west, [host, separated, byHand, naming(west)]],
    ['a separated host of a Region without a member', 'two', east, [host, separated, naming('ap-south-1')]],
    ['a value that is not valid', 'two', west, [host, invalid]],
    ['a configuration endpoint', 'shards', east, [host, separated]],
    ['a reader beside a configuration endpoint', 'shards', east, [reader]],
    ['a host in a third Region', 'three', europe, [host, separated, higher]],
    ['the host of a cache under backups', 'cache', east, [host, separated]],
    ['the same in its other Region', 'cache', west, [host, higher]],
    ['the same as if it were restored there', 'cache', west, [host, naming(west)]],
    ['the host of a serverless cache', 'serverless', east, [host, higher]],
    ['a reader of a serverless cache', 'serverless', east, [reader, higher]],
    ['no TLS for a cache under backups', 'cache', east, [noTls]],
    ['no TLS for a serverless cache, in its other Region', 'serverless', west, [noTls, higher]],
    ['the host of a lone node', 'lone-node', west, [host]],
  ])('%s', (_, shape, region, edits) => runWithGuarantees({ shape }, (stage) => isRepaired(stage, region, edits)));

  test.each<[string, 'is back' | 'is lost', string, Edit[]]>([
    ['a host in the separated Region', 'is lost', west, [host]],
    ['a host that is no longer called separated', 'is lost', west, [host, notSeparated]],
    ['the same under a higher epoch', 'is back', west, [host, notSeparated, higher]],
    ['a host in the copy', 'is back', east, [host]],
    ['the same under a higher epoch', 'is back', east, [host, higher]],
    ['a host of the old primary', 'is back', east, [host, notSeparated, naming(east)]],
  ])('after a separation: %s, and the old Region %s', (_, oldRegion, region, edits) =>
    runWithGuarantees(separable, async (stage) => {
      await separate(stage);
      if (oldRegion === 'is back') stage.network.heal(east);
      await stage.advance(6 * minuteMs);
      await isRepaired(stage, region, edits);
    }),
  );
});

test.each([east, west])('a foreign host in %s does not cause a manual separation to be published', (region) =>
  runWithGuarantees({}, async (stage) => {
    await stage.people.disassociate(west);
    await stage.advance(6 * minuteMs);
    await isRepaired(stage, region, [host, separated, naming(west)]);
  }),
);

test('a foreign host does not cause a manual separation to be announced in the key', () =>
  runWithGuarantees({ shape: 'two' }, async (stage) => {
    await stage.people.disassociate(west);
    await stage.advance(6 * minuteMs);
    await stage.people.setAutomationSwitch(east, 'off');
    await edit(stage, west, [host, separated, naming(west)]);
    await stage.advance(3 * minuteMs);
    expect(stage.see.announced(west)).toBe(`1 ${east}`);
  }));

test.each([
  ['the primary', notSeparated],
  ['separated', separated],
])('a standby that another Region marks as %s does not get clients, although its hosts are real', (_, claim) =>
  runWithGuarantees({}, async (stage) => {
    const before = plainHosts(stage, east);
    await edit(stage, east, [naming(west), claim, () => ({ primary: stage.see.host(west), reader: undefined })]);
    await stage.advance(4 * minuteMs);
    expect(stage.regions.map((region) => stage.see.published(region)?.primaryRegion)).toEqual([east, east]);
    expect([plainHosts(stage, east), stage.ecs.restarts(east), regionsWithIncident(stage)]).toEqual([
      before,
      [],
      [east],
    ]);
    expect(stage.see.pages().filter(({ detail }) => String(detail?.subject).startsWith('ADOPTED'))).toEqual([]);
  }),
);

test.each([
  ['the spare', east, 'catalog-use1-b'],
  ['the other Region', west, 'catalog-usw2'],
])('an edit right after a cutover to %s does not send clients back', (_, region, id) =>
  told('spares', async (stage, gdf) => {
    await gdf('gdf backup catalog');
    const isMove = ({ kind, name, detail }: Entry) =>
      kind === 'effect' && name === 'ssm:PutParameter' && String(detail?.value).includes(`${id}.`);
    const moved = stage.next('clients are moved', isMove, { within: 30 * minuteMs });
    const restore = gdf(`gdf restore catalog --fresh --region ${region}`);
    await moved;
    const { promotedAt } = { ...stage.see.published(region) };
    await edit(stage, region, [host, higher]);
    await restore;
    await stage.advance(4 * minuteMs);
    const inUse = { primary: stage.see.host({ region, id }), promotedAt };
    expect(stage.regions.map(stage.see.published)).toMatchObject([inUse, inUse]);
  }),
);

test('an edit in the standby Region does not block a failover to it', () =>
  runWithGuarantees({ pace: { writeEveryMs: 5000, lookEveryMs: 5000 } }, async (stage) => {
    stage.network.blackout(east);
    await edit(stage, west, [host, separated, naming(west)]);
    await stage.until('clients move', () => plainHosts(stage, west).includes(stage.see.host(west)), {
      within: 10 * minuteMs,
    });
    expect(stage.see.published(west)).toMatchObject({ primary: stage.see.host(west) });
  }));

test('gdf status does not trust an edit, even while automation is off', () =>
  told({ shape: 'two', ecsServices: true }, async (stage, gdf) => {
    await stage.people.setAutomationSwitch(east, 'off');
    await edit(stage, east, [host, separated]);
    const before = await gdf('gdf status sessions');
    expect(before).toEqual(expect.objectContaining(saying(1, /parameter in us-east-1 cannot reach the primary/)));
    expect(before.text).not.toMatch(/rebuild|stranger|Wait for the restart/);
    await stage.advance(3 * minuteMs);
    const subjects = stage.see.pages(east).map(({ detail }) => String(detail?.subject).split(': ').at(-1));
    expect(subjects).toEqual(expect.arrayContaining(['ParameterEdited', 'AutomationOff']));
  }));

test('gdf failover does not mistake an edit for a takeover by the standby', () =>
  told('two', async (stage, gdf) => {
    for (const region of stage.regions) await stage.people.setAutomationSwitch(region, 'off');
    await edit(stage, west, [host, separated, naming(west)]);
    expect((await gdf(`gdf failover sessions --region ${east} --dry-run`)).text).not.toContain('has taken over');
  }));

test.each([
  ['a host', [host, higher]],
  ['invalid text', [invalid]],
])('gdf status for a cache immediately shows that its parameter contains %s', (_, edits) =>
  told('cache', async (stage, gdf) => {
    await edit(stage, west, edits);
    const status = await gdf('gdf status catalog');
    expect(status).toEqual(
      expect.objectContaining(saying(1, /parameter in us-west-2 cannot reach the active cluster/)),
    );
    expect(status.text).toMatch(/ParameterEdited.*us-west-2 +none +not valid/s);
  }),
);

test("an edit to a cache's parameter opens an incident while the Region that it points to is not responding", () =>
  runWithGuarantees({ shape: 'cache' }, async (stage) => {
    const before = plainHosts(stage, west);
    stage.network.blackout(east);
    await edit(stage, west, [host, higher]);
    await stage.advance(2 * minuteMs);
    expect([plainHosts(stage, west), regionsWithIncident(stage)]).toEqual([before, [west]]);
  }));

test('a forged cutover of a cache to an unresponsive Region is repaired without that Region', () =>
  runWithGuarantees({ shape: 'cache' }, async (stage) => {
    stage.network.blackout(west);
    await isRepaired(stage, east, [host, naming(west)]);
  }));

test('a forged acknowledgement for an unresponsive Region is paged and does not move clients', () =>
  runWithGuarantees({}, async (stage) => {
    const before = stage.see.published(east);
    stage.network.blackout(west);
    const value = { epoch: 9, region: west, promotedAt: new Date(stage.now()).toISOString(), by: 'ada' };
    await stage.people.putParameter(east, '/failover/sessions/acknowledged', JSON.stringify(value));
    await stage.advance(5 * minuteMs);
    const messages = stage.see.pages(east).map(({ detail }) => detail?.message);
    expect(messages).toContainEqual(
      expect.stringContaining('an acknowledgement indicates that us-west-2 has taken over'),
    );
    expect(stage.see.published(east)).toEqual(before);
  }));

describe('an edit to a plain parameter is repaired without a restart', () => {
  test.each<[Shape, boolean, string]>([
    ['two', true, 'primary'],
    ['plain', false, 'reader'],
    ['cache', true, 'port'],
    ['cache-both-ways', false, 'configuration'],
  ])('%s: a page is sent, and it opens an incident: %s', (shape, hasServices, member) =>
    runWithGuarantees({ shape, ecsServices: hasServices || undefined }, async (stage) => {
      const name = `/failover/${stage.datastore}/${member}`;
      const before = plainHosts(stage, west);
      await stage.people.putParameter(west, name, foreign);
      await stage.advance(2 * minuteMs);
      expect(plainHosts(stage, west)).toEqual(before);
      expect(stage.ecs.restarts(west)).toEqual([]);
      expect(stage.see.pages(west).at(-1)?.detail?.message).toContain(`${name} was set to ${foreign} at `);
      expect(regionsWithIncident(stage)).toEqual(hasServices ? [west] : []);
    }),
  );

  test('a run that repeats its publication does not hide an edit', () =>
    runWithGuarantees({}, async (stage) => {
      await stage.people.start(west, { mode: 'switchover' });
      await untilPublished(stage, west);
      await stage.advance(5000);
      await stage.people.putParameter(west, names.plainParameter('sessions', 'primary'), foreign);
      await stage.advance(4 * minuteMs);
      expect([plainHosts(stage, west).includes(foreign), regionsWithIncident(stage)]).toEqual([false, [west]]);
    }));

  test('a page that SNS rejects is sent later, although the edit is gone', () =>
    runWithGuarantees({}, async (stage) => {
      const heal = stage.faults.add({ service: 'sns', region: east }, { kind: '500-before' });
      await stage.people.putParameter(east, names.plainParameter('sessions', 'primary'), foreign);
      await stage.advance(1.5 * minuteMs);
      expect(plainHosts(stage, east)).not.toContain(foreign);
      heal();
      await stage.advance(2 * minuteMs);
      expect(regionsWithIncident(stage)).toEqual([east]);
    }));
});

/** Writes the endpoint parameter and then its plain parameters, as the break-glass commands do. */
const publishByHand = async (stage: Stage, region: string, edits: readonly Edit[]): Promise<void> => {
  await edit(stage, region, edits);
  const [parameter, { datastores, backups }] = [stage.see.published(region), stage.config];
  const datastore = datastores[stage.datastore] ?? backups?.[stage.datastore];
  if (!parameter || !datastore) throw new Error(`${region} publishes nothing`);
  const source = { datastore, parameter };
  for (const { name, value } of [...listAddressParameters(source), ...listPlainParameters(source)])
    await stage.people.putParameter(region, name, value);
};

describe('an edit to all parameters that ElastiCache refutes opens an incident, and forces no deployment', () => {
  const theirs = 'theirs-x1y2z3.public.serverless.use1.cache.amazonaws.com';
  const otherAccount: Edit = ({ configuration }) => (configuration ? { configuration: theirs } : { primary: theirs });

  test.each<[string, Shape, string, Edit[]]>([
    ['another port', 'two', east, [port]],
    ["another account's cache, at the standby", 'two', west, [otherAccount]],
    ['the same for a cache under backups', 'cache', west, [otherAccount, higher]],
    ['the same in a Region whose cluster does not exist', 'cache', east, [otherAccount, naming(west)]],
    ['the same for a serverless cache', 'serverless', west, [otherAccount, higher]],
    ['another port of a lone node', 'lone-node', east, [port]],
  ])('%s', (_, shape, region, edits) =>
    runWithGuarantees({ shape }, async (stage) => {
      // Until it is repaired, the edit stays in all parameters.
      const call = { service: 'ssm', operation: 'PutParameter', callers: 'functions', region } as const;
      const heal = stage.faults.add(call, { kind: 'throttle' });
      await publishByHand(stage, region, edits);
      await stage.advance(2 * minuteMs);
      expect(stage.ecs.restarts(region)).toEqual([]);
      heal();
      await stage.advance(2 * minuteMs);
      expect(regionsWithIncident(stage)).toContain(region);
    }),
  );
});

describe("while ElastiCache's API is down", () => {
  const failApi = (stage: Stage, region: string, operation?: string) =>
    stage.faults.add(
      { service: 'elasticache', region, callers: 'functions', ...(operation && { operation }) },
      { kind: '500-before' },
    );
  const hostsIn = (stage: Stage, region: string) => [
    stage.see.published(region)?.primary,
    stage.see.published(region)?.reader,
  ];

  /** Refuses the plain parameters of a Region's next publication, until the returned function is called. */
  const interrupt = (stage: Stage, region: string): (() => void) => {
    let heal = (): void => {};
    const unfollow = stage.history.follow((entry) => {
      if (entry.kind !== 'effect' || entry.name !== 'ssm:PutParameter' || entry.region !== region) return;
      unfollow();
      heal = stage.faults.add({ service: 'ssm', operation: 'PutParameter', region }, { kind: 'deny' });
    });
    return () => heal();
  };

  test('an edit opens an incident, does not spread, and is repaired once the API responds', () =>
    runWithGuarantees({}, async (stage) => {
      const [real, heal] = [hostsIn(stage, west), failApi(stage, east)];
      await edit(stage, west, [host, separated, higher]);
      await stage.advance(3 * minuteMs);
      expect([plainHosts(stage, west), regionsWithIncident(stage)]).toEqual([real, [west]]);
      heal();
      await stage.advance(3 * minuteMs);
      expect(hostsIn(stage, west)).toEqual(real);
    }));

  test('the next pass writes the remaining plain parameters of a real promotion', () =>
    runWithGuarantees({}, async (stage) => {
      const heal = interrupt(stage, west);
      stage.network.blackout(east);
      await untilPublished(stage, west);
      failApi(stage, west, 'DescribeReplicationGroups');
      await stage.advance(5 * minuteMs);
      expect(plainHosts(stage, west)).not.toEqual(hostsIn(stage, west));
      heal();
      await stage.advance(1.2 * minuteMs);
      expect([plainHosts(stage, west), regionsWithIncident(stage)]).toEqual([hostsIn(stage, west), []]);
    }));

  test('a real separation is kept, and the next pass finishes copying it', () =>
    runWithGuarantees(separable, async (stage) => {
      await separate(stage);
      const heal = interrupt(stage, east);
      stage.network.heal(east);
      await stage.until('it is copied', () => stage.see.published(east)?.separated === true, { within: 5 * minuteMs });
      failApi(stage, west);
      await stage.advance(3 * minuteMs);
      expect(plainHosts(stage, east)).not.toEqual(hostsIn(stage, west));
      heal();
      await stage.advance(1.2 * minuteMs);
      expect([plainHosts(stage, east), regionsWithIncident(stage)]).toEqual([hostsIn(stage, west), []]);
      expect(stage.see.published(east)).toEqual(stage.see.published(west));
    }));

  test('the next pass updates a stale DNS record without the failed Region', () =>
    runWithGuarantees(separable, async (stage) => {
      stage.network.route53('down');
      await separate(stage);
      await stage.advance(5 * minuteMs);
      expect(stage.see.record()).toBe(stage.see.host(east));
      stage.network.route53('up');
      await stage.advance(2.2 * minuteMs);
      expect(stage.see.record()).toBe(stage.see.host(west));
    }));

  test.each(['500-before', 'throttle', 'deny', 'timeout-before'] as const)(
    'a break-glass value restarts the services within seconds: %s',
    (kind) =>
      runWithGuarantees({}, async (stage) => {
        for (const region of stage.regions) await stage.people.setAutomationSwitch(region, 'off');
        await stage.people.promote(west);
        await stage.advance(5 * minuteMs);
        stage.faults.add({ service: 'elasticache', callers: 'functions' }, { kind });
        const primary = stage.see.host(west);
        await publishByHand(stage, west, [
          naming(west),
          byHand,
          () => ({ primary, reader: primary.replace('.', '-ro.') }),
        ]);
        await stage.advance(5000);
        expect(stage.ecs.restarts(west)).toHaveLength(1);
      }),
  );

  test('a break-glass value stays, and the next pass writes its plain parameters', () =>
    runWithGuarantees({ shape: 'three' }, async (stage) => {
      for (const region of stage.regions) await stage.people.setAutomationSwitch(region, 'off');
      await stage.people.promote(west);
      await stage.advance(5 * minuteMs);
      failApi(stage, west);
      const primary = stage.see.host(west);
      const reader = primary.replace('.', '-ro.');
      for (const region of [west, europe])
        await edit(stage, region, [naming(west), byHand, () => ({ primary, reader })]);
      await stage.people.setAutomationSwitch(europe, undefined);
      await stage.advance(1.2 * minuteMs);
      expect(stage.see.published(europe)).toMatchObject({ byHand: true, primary });
      expect([plainHosts(stage, europe), regionsWithIncident(stage)]).toEqual([[primary, reader], []]);
    }));
});
