import { respondToAllRequests } from '../../cli/operate/approve/respond-to-all.ts';
import { evacuate } from '../../cli/operate/evacuate/evacuate.ts';
import type { EvacuationRequest } from '../../cli/operate/evacuate/request.ts';
import { recordedDialogue } from '../cli/recorded-dialogue.ts';
import { expectGdfOutput, openGdf } from '../stage/actors/gdf.ts';
import type { Scenario, Stage } from '../stage/stage.ts';
import { losePrimary, minute, second } from './moves.ts';

const shape = 'several';
const [east, west] = ['us-east-1', 'us-west-2'];

/** gdf's commands for all datastores at once. `sessions` and `carts` are in us-east-1, `orders` is in us-west-2. */
export const wholeRegion: readonly Scenario[] = [
  {
    name: 'move-held-killed-and-repeated',
    about:
      'A planned move does not move anything while one dry run is blocked. A second is killed during its switchovers, and a third resumes it: each datastore moves once.',
    shape,
    play: async (stage) => {
      const line = `gdf move --region ${west}`;
      await stage.people.putParameter(west, '/failover/carts/switch', 'off');
      await expectGdfOutput(stage, line, { status: 1, words: /carts: AutomationOff.*nothing was started/s });
      if (promotionsOf(stage) > 0) throw new Error('a datastore moved although a dry run objected');
      await stage.people.putParameter(west, '/failover/carts/switch', undefined);

      const [gdf, kill] = [openGdf(stage), new AbortController()];
      const killed = gdf.run(line, { kill: kill.signal }).finally(gdf.close);
      await stage.until('a promotion', () => promotionsOf(stage) > 0, { within: minute });
      kill.abort();
      await killed;
      await expectGdfOutput(stage, line, {
        status: 0,
        words: /already moving.*lossless.*All 3 caches are in us-west-2/s,
      });
    },
    expect: { promotions: 2, primary: west },
  },
  {
    name: 'move-without-route-53',
    about:
      'Route 53 fails just as an operator confirms a move. It is held until the operator allows stale DNS. The failback is not held, because the DNS records never changed.',
    shape,
    play: async (stage) => {
      const move = `gdf move sessions carts --region ${west}`;
      const unfollow = stage.history.follow(({ kind, name, detail }) => {
        if (kind === 'execution' && name === 'RUNNING' && !String(detail?.input).includes('dryRun'))
          stage.network.route53('down');
      });
      await expectGdfOutput(stage, move, { status: 1, words: /not moved.*0 of 2 caches/s }).finally(unfollow);
      await expectGdfOutput(stage, move, { status: 1, words: /TargetUnfit.*To move anyway.*--allow-stale-dns/s });
      await expectGdfOutput(stage, `${move} --allow-stale-dns`, { status: 0, words: /2 caches are in us-west-2/ });
      await stage.advance(4 * minute);
      await expectGdfOutput(stage, `gdf move sessions carts --region ${east}`, {
        status: 0,
        words: /2 caches are in us-east-1/,
      });
      stage.network.route53('up');
    },
    expect: { promotions: 4, primary: east, pages: ['gdf switchover sessions --region us-west-2 --allow-stale-dns'] },
  },
  {
    name: 'evacuation-slower-than-automation',
    about:
      'Operators read the dry runs of an evacuation while automatic runs promote: each datastore is promoted once, and counts as moved.',
    shape,
    play: async (stage) => {
      losePrimary(stage);
      await stage.advance(10 * second);
      const override = ['DataStillArriving', 'DataUnknown', 'TooFewConfirmations', 'NotPersistent'];
      await expectEvacuation(stage, {
        order: { override, by: 'ada' },
        whileAsked: () => stage.until('both are promoted', () => promotionsOf(stage) === 2, { within: 5 * minute }),
        // The control plane of Route 53 is lost with us-east-1.
        status: 1,
        says: [
          /2 of 2 datastores left us-east-1/,
          /only standby is in us-east-1: orders\./,
          /gdf move sessions carts --region us-east-1 --dry-run/,
          /carts +us-west-2 +parameter: can write; DNS: unknown +skipped/,
        ],
      });
    },
    expect: { promotions: 2, primary: west },
  },
  {
    name: 'evacuation-by-failovers-that-a-second-person-approves',
    about:
      'An evacuation overrides a guard that may lose data. Its requester cannot approve all requests. A colleague can, but only the request that was listed.',
    shape,
    play: async (stage) => {
      const order = {
        override: ['DataStillArriving', 'TooFewConfirmations', 'NotPersistent'],
        by: 'ada',
      } as const;
      const untilAsking = (count: number) =>
        stage.until(`${count} runs asked`, () => questionsOf(stage) === count, { within: minute });
      const first = expectEvacuation(stage, { order: { ...order, names: ['sessions'] }, status: 0, says: [/lossy/] });
      await untilAsking(1);
      await expectAnswer(stage, { by: 'ada', status: 1, says: [/sessions remains pending\. You started this run/] });

      let late: Promise<void> | undefined;
      const whileAsked = async (): Promise<void> => {
        const says = [
          /sessions +us-west-2 +skipped: a run is waiting for approval/,
          /carts +us-east-1 +can write +held: the request was declined/,
        ];
        late = expectEvacuation(stage, { order, status: 1, says });
        // If the scenario fails before it awaits this, the rejection must not end the whole campaign.
        late.catch(() => {});
        await untilAsking(2);
      };
      await expectAnswer(stage, { by: 'grace', whileAsked, status: 0, says: [/Approved 1 of 1 request\./] });
      await first;
      await expectAnswer(stage, { by: 'ada', decline: true, status: 0, says: [/carts .*promote us-west-2/] });
      await late;
    },
    expect: { promotions: 1, primary: west },
  },
  {
    name: 'approve-all-behind-a-cut-link',
    about:
      'A run requests approval during a network partition. gdf first reports that the primary accepts writes, and does not approve anything.',
    shape: 'default',
    play: async (stage) => {
      stage.network.cut(east, west);
      await stage.until('a run asks', () => questionsOf(stage) === 1, { within: 5 * minute });
      const says = [
        /^sessions: The cache accepts writes: a test write to us-east-1 succeeded/,
        /sessions remains pending/,
      ];
      await expectAnswer(stage, { by: 'ada', status: 1, says });
      await expectAnswer(stage, { by: 'ada', decline: true, status: 0, says: [/sessions +can write +\d+ s ago/] });
    },
    expect: { promotions: 0, primary: east },
  },
];

interface Expected {
  readonly status: number;
  readonly says: readonly RegExp[];
  /** An action to perform between the table and the confirmation. */
  readonly whileAsked?: () => Promise<void>;
}

const expectEvacuation = async (
  stage: Stage,
  { order, ...expected }: Expected & { readonly order?: Partial<EvacuationRequest> },
) => {
  const dialogue = recordedDialogue(expected.whileAsked);
  compare(
    await evacuate(stage.session, { from: east, names: [], failover: true, ...order }, dialogue),
    dialogue.text(),
    expected,
  );
};

const expectAnswer = async (stage: Stage, expected: Expected & { readonly by: string; readonly decline?: true }) => {
  const dialogue = recordedDialogue(expected.whileAsked);
  compare(await respondToAllRequests(stage.session, expected, dialogue), dialogue.text(), expected);
};

const compare = (status: number, text: string, expected: Expected): void => {
  const missing = expected.says.filter((pattern) => !pattern.test(text));
  if (status !== expected.status || missing.length > 0)
    throw new Error(`gdf ended with ${status}, and was to say ${missing.join(' and ') || 'no more'}:\n${text}`);
};

const promotionsOf = ({ history }: Stage): number =>
  history.entries.filter(({ name }) => name === 'elasticache:promotion-accepted').length;

const questionsOf = ({ see }: Stage): number =>
  see.pages(west).filter(({ detail }) => String(detail?.subject).startsWith('APPROVE?')).length;
