import type { SimulatedOutage } from '../../../functions/contract/game-day.ts';
import { east, instant, now, west } from '../../support/sessions.ts';

/** Return the time and the instant this many seconds after writes were paused. */
export const ms = (seconds: number): number => now + seconds * 1000;
export const at = (seconds: number): string => instant(ms(seconds));

const address = { host: 'cache', port: 6379, tls: false, cluster: false };
export const changes = { count: 7, savedAt: 1 };
export const execution = 'arn:aws:states:us-west-2:111122223333:execution:failover:a-run';
export const call = { execution, epoch: { counter: 2, region: west }, calledAt: at(140) };
export const published = { ...call, writableAt: at(180), publishedAt: at(181) };

type Changed = Partial<Omit<SimulatedOutage, 'fence' | 'secondary'>> & {
  readonly fence?: Partial<SimulatedOutage['fence']>;
  readonly secondary?: Partial<SimulatedOutage['secondary']>;
};

/** An outage whose pauses were renewed `seconds` after its start. */
export const heldAt = (seconds: number, { fence, secondary, ...rest }: Changed = {}): SimulatedOutage => ({
  fence: {
    ...{ region: east, at: address, mark: 'a-mark', raisedAt: at(0), until: ms(seconds + 15) },
    ...{ shards: [{ shard: '0', process: 'p', position: 1 }], changes: { 0: changes }, ...fence },
  },
  secondary: { at: address, shards: 1, pluggedAt: ms(0), pausedUntil: ms(seconds + 10), ...secondary },
  ...rest,
});

/** The same outage after a failover during which the pause was never broken. */
export const promoted = ({ fence, secondary, ...rest }: Changed = {}): SimulatedOutage =>
  heldAt(185, {
    ...{ detectedAt: at(9), askedAt: at(131), call: published, ...rest },
    fence: { demotedAt: at(185), ...fence },
    secondary: { isPromoted: true, isMarked: true, ...secondary },
  });
