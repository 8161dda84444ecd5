import { formatElapsed } from '../../../report/format.ts';
import { getReadOutageMs } from '../measure.ts';
import { type Check, violationUnless } from '../observation.ts';
import { RECENT_MS } from './clients.ts';

const clientLabel = 'the client with default settings';

export const proxyFollowedPrimary: Check = {
  name: 'proxy-followed',
  title: () => `${clientLabel} followed the primary through the proxy`,
  violations: ({ defaultClient, scenario, clientsStoppedAt, milestones }) => {
    const {
      began: startedAt = 0,
      promotionWritable = clientsStoppedAt,
      healed: healedAt = clientsStoppedAt,
    } = milestones;
    const hasWritten = (from: number, to: number): boolean => defaultClient.some(({ at }) => at >= from && at < to);
    return [
      ...violationUnless(hasWritten(0, startedAt), `it never wrote to ${scenario.home}`),
      ...violationUnless(
        hasWritten(promotionWritable, healedAt),
        `it did not write while only ${scenario.standby} was accepting writes`,
      ),
      ...violationUnless(
        hasWritten(clientsStoppedAt - RECENT_MS, Number.POSITIVE_INFINITY),
        'it could not write at the end',
      ),
    ];
  },
};

/** How long an acknowledgement that the primary sent before the outage can still be in flight. */
const IN_FLIGHT_MS = 1000;

/** A proxy cannot save a write that had not been replicated when its Region went down. */
export const proxyLostNoWrites: Check = {
  name: 'proxy-lost-nothing',
  title: ({ scenario }) => {
    if (scenario.kind !== 'loss') return `${clientLabel} did not lose any writes`;
    return `${clientLabel} did not lose any writes to ${scenario.staleReads ? 'a replica or ' : ''}the recovered old primary`;
  },
  violations: ({ defaultClient, stored, scenario, milestones: { began: startedAt = 0, promotionCalled = 0 } }) => {
    const outageCutoff = scenario.staleReads ? startedAt + IN_FLIGHT_MS : promotionCalled;
    const since = scenario.kind === 'loss' ? outageCutoff : 0;
    const lostWrites = defaultClient.filter(({ key, at }) => at >= since && !stored.has(key));
    return violationUnless(
      lostWrites.length === 0,
      `it lost ${lostWrites.length} writes. The first is ${lostWrites[0]?.key}`,
    );
  },
};

/** The proxy falls back to a replica after 6 s. The rest allows for the client to reconnect and for a busy machine. */
const READ_OUTAGE_MS = 10_000;

export const proxyServedReads: Check = {
  name: 'proxy-read',
  title: () =>
    `${clientLabel} could read during the outage and never waited more than ${formatElapsed(READ_OUTAGE_MS)} for a read`,
  violations: (observation) => {
    const { milestones, clientsStoppedAt } = observation;
    const { began: startedAt = clientsStoppedAt, promotionWritable = clientsStoppedAt } = milestones;
    const longestMs = getReadOutageMs(observation) ?? 0;
    const hasRead = observation.readsAt.some((at) => at > startedAt + IN_FLIGHT_MS && at < promotionWritable);
    return [
      ...violationUnless(hasRead, 'no replica served a read'),
      ...violationUnless(longestMs <= READ_OUTAGE_MS, `it could not read for ${formatElapsed(longestMs)}`),
    ];
  },
};
