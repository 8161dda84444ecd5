import { journal } from '../../../functions/aws/journal.ts';
import type { Journal } from '../../../functions/ports.ts';
import { createGateway } from '../../../sandbox/aws/front.ts';
import type { Operation, Service, ServiceId } from '../../../sandbox/aws/service.ts';
import { createDynamodb } from '../../../sandbox/aws/services/dynamodb.ts';
import { realClock } from '../../../sandbox/clock.ts';
import type { Faults } from '../../../sandbox/faults.ts';
import { History } from '../../../sandbox/history.ts';
import { Network } from '../../../sandbox/network.ts';
import { directTransport } from '../../support/direct-transport.ts';
import { aWorld } from '../a-world.ts';

export const account = '111122223333';
export const regions = ['us-east-1', 'us-west-2', 'eu-west-1'];

/**
 * Builds a world in us-west-2 whose SDK clients send real requests to the sandbox's front end. All calls are allowed.
 */
export const frontWorld = (services: readonly Service[], options: { faults?: Faults } = {}) => {
  const history = new History(realClock);
  const network = new Network(regions, history);
  const front = createGateway({
    services,
    authorize: () => ({ allowed: true }),
    network,
    history,
    clock: realClock,
    account,
    credentials: new Map(),
    ...options,
  });
  const { world, lines } = aWorld({
    transport: (deadlines) => directTransport(front, 'us-west-2', { clock: realClock, ...deadlines }),
  });
  /** The calls that received a response, as `service:Operation region`. */
  const calls = () =>
    history.entries.filter(({ kind }) => kind === 'call').map(({ name, region }) => `${name} ${region}`);
  return { world, lines, network, history, calls };
};

/** Builds a service that responds to one operation from a list, in order. The last response repeats. */
export const scripted = (id: ServiceId, operation: string, answers: readonly Operation[]): Service => {
  let next = 0;
  return {
    id,
    operations: {
      [operation]: (input, call) => {
        const answer = answers[Math.min(next, answers.length - 1)];
        next += 1;
        return answer?.(input, call);
      },
    },
  };
};

/** The journal in us-west-2, backed by an empty table. */
export const aJournal = async () => {
  const dynamodb = createDynamodb({ clock: realClock, history: new History(realClock), account, regions });
  await dynamodb.ensureTable('us-west-2', {
    TableName: 'journal',
    KeySchema: [
      { AttributeName: 'datastore', KeyType: 'HASH' },
      { AttributeName: 'item', KeyType: 'RANGE' },
    ],
    AttributeDefinitions: [
      { AttributeName: 'datastore', AttributeType: 'S' },
      { AttributeName: 'item', AttributeType: 'S' },
    ],
    BillingMode: 'PAY_PER_REQUEST',
  });
  const journalWith = (options?: Parameters<typeof frontWorld>[1]): Journal =>
    journal(frontWorld([dynamodb], options).world);
  return { kept: journalWith(), journalWith, dynamodb };
};
