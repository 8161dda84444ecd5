import { selectRows } from './choose-rows.ts';
import {
  backupsKept,
  failover,
  gameDayAlarms,
  idleCache,
  idleDatastoreEntry,
  idleDatastores,
  idleEvents,
  idleOnlyCaches,
  idleService,
} from './cost/months.ts';
import { additionalTakeover, firstTakeover, takeoverNote } from './cost/takeover.ts';
import { getItemCost, getTotalCost, listItemsByCost, prices, type Usage } from './prices.ts';
import { printTable } from './table.ts';
import { assumed } from './usage.ts';

interface Bill {
  readonly description: string;
  readonly usage: () => Promise<Usage>;
  readonly datastores?: number;
  readonly limitUsd?: number;
}

const limitsUsd = { economy: 8.5, fast: 12 };

/** The cost must not grow faster than the number of datastores. */
const idleMonths = (['economy', 'fast'] as const).flatMap((profile) =>
  [1, 10, 25].map((datastores): [string, Bill] => [
    datastores === 1 ? profile : `${profile}-${datastores}`,
    {
      description: `an idle month of ${datastores === 1 ? 'one datastore' : `${datastores} datastores`}, ${profile}`,
      usage: () => idleDatastores(profile, datastores),
      datastores,
      limitUsd: limitsUsd[profile] * datastores,
    },
  ]),
);

/** The cost of one idle datastore's events in an account that has GuardDuty or a second trail. */
const audits = (['economy', 'fast'] as const).flatMap((profile): [string, Bill][] => [
  [
    `${profile}-guardduty`,
    {
      description: `GuardDuty for an idle month of one datastore, ${profile}`,
      usage: async () => ({ guardedEvent: await idleEvents(profile) }),
    },
  ],
  [
    `${profile}-trail`,
    {
      description: `a second trail for an idle month of one datastore, ${profile}`,
      usage: async () => ({ copiedEvent: await idleEvents(profile) }),
    },
  ],
]);

const bills: Readonly<Record<string, Bill>> = {
  ...Object.fromEntries([...idleMonths, ...audits]),
  cache: {
    description: 'an idle month of one cache that is backed up daily, excluding storage',
    usage: idleCache,
    limitUsd: 1.3,
  },
  'datastore-entry': {
    description: "a month of a datastore's entry under backups, beyond its default backups",
    usage: idleDatastoreEntry,
  },
  'only-cache': { description: 'an idle month of one such cache, without a datastore', usage: () => idleOnlyCaches(1) },
  'only-caches-5': {
    description: 'an idle month of 5 such caches, without a datastore',
    usage: () => idleOnlyCaches(5),
  },
  service: {
    description: 'an idle month of one ECS service in each of two Regions',
    usage: idleService,
    limitUsd: 0.5,
  },
  'game-days': { description: 'a month of the alarms for game days', usage: gameDayAlarms },
  takeover: {
    description: 'a month of dns.takeover for the first datastore in a takeover Region',
    usage: async () => firstTakeover,
  },
  'takeover-more': {
    description: 'a month of dns.takeover for each additional datastore',
    usage: async () => additionalTakeover,
  },
  failover: { description: 'one failover, from the start of the outage until the run completes', usage: failover },
};

/** Prints the itemised AWS charges for each row, followed by the totals. */
export const cost = async (wanted?: readonly string[]): Promise<void> => {
  const totals = [];
  for (const [row, { description, usage, datastores, limitUsd }] of selectRows(bills, wanted)) {
    const used = await usage();
    printItems(`Cost of ${description}`, used);
    const total = getTotalCost(used);
    totals.push({
      row,
      US$: dollars(total),
      'per datastore': datastores === undefined ? '' : dollars(total / datastores),
      limit: limitUsd === undefined ? '' : `${limitUsd}: ${total <= limitUsd ? 'ok' : 'ABOVE THE LIMIT'}`,
      what: description,
    });
  }
  printTable('Totals, for two member Regions and a witness', totals, notes());
};

const notes = (): readonly string[] => {
  // S3 bills a deleted backup for as long as it can be recovered.
  const recoverableDays = 7;
  const perGb = 2 * (backupsKept + recoverableDays) * prices.storedGb.usd + 30 * prices.copiedGb.usd;
  const all = Object.values(prices);
  return [
    `Each GB of a backup adds US$ ${dollars(perGb)}: ${backupsKept} are kept in two Regions, ${recoverableDays} deleted ones can be recovered, and 30 are copied each month.`,
    takeoverNote,
    'In the idle months, every cache has TLS and a password in Secrets Manager. The secrets themselves are not included.',
    `Calls, invocations and log lines are counted in the simulation. Assumptions: a call takes up to ${assumed.latencyMs} ms, plus 60 ms across Regions. Each call and each invocation uses ${assumed.workMs} ms of CPU time. TouchCache waits ${assumed.touchMs} ms for its caches. Lambda polls a queue with ${assumed.pollers} connections.`,
    `List prices in us-east-1, without the free tier. ${all.filter(({ verified }) => !verified).length} of ${all.length} prices could not be verified on AWS's pricing pages: see bench/prices.ts.`,
  ];
};

const printItems = (title: string, usage: Usage): void =>
  printTable(
    title,
    listItemsByCost(usage)
      .filter((item) => usage[item] !== 0)
      .map((item) => ({
        item,
        quantity: amount(usage[item] ?? 0),
        US$: dollars(getItemCost(usage, item)),
        per: prices[item].per.split(':')[0] ?? '',
      })),
  );

const amount = (value: number): number => (value >= 100 ? Math.round(value) : Math.round(value * 100) / 100);

const dollars = (value: number): number =>
  value >= 0.1 ? Math.round(value * 100) / 100 : Number(value.toPrecision(2));
