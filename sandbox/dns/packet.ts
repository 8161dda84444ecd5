import { type DecodedPacket, decode, encode, type Packet, type Answer as WireAnswer } from 'dns-packet';
import type { DnsAnswer, Resolution } from './answer.ts';
import type { Resolver } from './resolver.ts';

const AUTHORITATIVE = 1 << 10;
const TRUNCATED = 1 << 9;
const RECURSION_DESIRED = 1 << 8;
const RECURSION_AVAILABLE = 1 << 7;
const OPCODE = 0xf << 11;
const RCODES = { NOERROR: 0, FORMERR: 1, NXDOMAIN: 3, NOTIMP: 4, REFUSED: 5 } as const;
/** The maximum size of a UDP response, unless the client advertises a larger one (RFC 1035, 2.3.4). */
const UDP_BYTES = 512;

/** A query and its response, for callers that record them. */
export interface Exchange {
  readonly name: string;
  readonly type: string;
  readonly resolution: Resolution;
}

/**
 * Responds to one query packet. Returns undefined if the packet is not a query. A response that is too large for UDP is
 * marked as truncated, so that the client retries over TCP.
 */
export const handleDnsQuery = (
  query: Buffer,
  {
    resolver,
    transport,
    note: recordExchange,
  }: { resolver: Resolver; transport: 'udp' | 'tcp'; note?: (exchange: Exchange) => void },
): Buffer | undefined => {
  const request = decodeQuery(query);
  if (!request) return undefined;
  const [question] = request.questions ?? [];
  if ((request.flags ?? 0) & OPCODE) return encode(buildReply(request, { rcode: 'NOTIMP' }));
  if (!question || request.questions?.length !== 1) return encode(buildReply(request, { rcode: 'FORMERR' }));
  if (question.class !== 'IN' && question.class !== 'ANY') return encode(buildReply(request, { rcode: 'REFUSED' }));

  const resolution = resolver.resolve(question.name, question.type);
  recordExchange?.({ name: question.name, type: question.type, resolution });
  const fullResponse = encode(buildReply(request, resolution));
  if (transport === 'tcp' || fullResponse.length <= getUdpLimit(request)) return fullResponse;
  return encode(buildReply(request, { rcode: resolution.rcode, flags: TRUNCATED }));
};

const buildReply = (
  request: DecodedPacket,
  answer: {
    rcode: keyof typeof RCODES;
    flags?: number;
    answers?: readonly DnsAnswer[];
    authorities?: readonly DnsAnswer[];
  },
): Packet => ({
  type: 'response',
  ...(request.id === undefined ? {} : { id: request.id }),
  flags:
    AUTHORITATIVE |
    RECURSION_AVAILABLE |
    ((request.flags ?? 0) & (RECURSION_DESIRED | OPCODE)) |
    (answer.flags ?? 0) |
    RCODES[answer.rcode],
  questions: request.questions ?? [],
  answers: (answer.answers ?? []).map(toWire),
  authorities: (answer.authorities ?? []).map(toWire),
});

const toWire = (answer: DnsAnswer): WireAnswer =>
  answer.type === 'TXT'
    ? { ...answer, class: 'IN', data: answer.data.map((text) => Buffer.from(text, 'latin1')) }
    : { ...answer, class: 'IN' };

const decodeQuery = (query: Buffer): DecodedPacket | undefined => {
  try {
    const packet = decode(query);
    return packet.type === 'query' ? packet : undefined;
  } catch {
    return undefined;
  }
};

const getUdpLimit = (request: DecodedPacket): number => {
  const opt = request.additionals?.find((record) => record.type === 'OPT');
  return opt?.type === 'OPT' ? Math.max(UDP_BYTES, opt.udpPayloadSize) : UDP_BYTES;
};
