import type { CacheNetwork } from '../../../functions/middleware/cache-network.ts';
import type { Fault } from '../../../sandbox/faults.ts';
import { callWithFault } from './call-with-fault.ts';
import type { Directory } from './directory.ts';
import { accepted, open } from './open.ts';
import type { Names } from './paths.ts';
import type { PastAnswers, Surroundings } from './surroundings.ts';
import { type Caller, silence, withTimeout } from './travel.ts';

export interface Reachable {
  readonly directory: Directory;
  readonly around: Surroundings;
  readonly names: Names;
  /** Earlier answers of resolvers, for `stale` faults. */
  readonly told: PastAnswers<ResolverAnswer>;
}

/** The network of the product, as seen from one place. It behaves as `CacheNetwork` says. */
export const networkFrom = (caller: Caller, { directory, around, names, told }: Reachable): CacheNetwork => {
  const { clock } = around;
  const known = { names, around, told };
  const ask = (name: string, kind: Kind): Promise<readonly string[]> =>
    withTimeout(clock, 'resolve', () =>
      directory.silent(caller.from) ? silence() : lookUp({ name, kind }, caller, known),
    );
  return {
    open: (address, target) => open({ address, target }, caller, { directory, around }),
    checkTcp: (host, port) =>
      withTimeout(clock, `connect to ${host}:${port}`, async () => {
        return accepted(await directory.find(host, caller.from), { port, caller }, around);
      }),
    cname: (name) => ask(name, 'cname'),
    txt: (name) => ask(name, 'txt'),
  };
};

type Kind = 'cname' | 'txt';

/** A resolver's response: either values, or the error with which node:dns rejects. */
export type ResolverAnswer = { readonly values: readonly string[] } | { readonly error: unknown };

interface Known {
  readonly names: Names;
  readonly around: Surroundings;
  readonly told: PastAnswers<ResolverAnswer>;
}

/** Asks the resolver of a place for a name. The planned fault of the lookup applies. */
const lookUp = (
  { name, kind }: { name: string; kind: Kind },
  { from, sendOut }: Caller,
  { names, around: { clock }, told }: Known,
): Promise<readonly string[]> => {
  const question = `${from} ${kind} ${name}`;
  const work = async (): Promise<readonly string[]> => {
    const answer = await answerOf(names[kind](name, from));
    told.remember(question, { at: clock.now(), answer });
    return heard(answer);
  };
  const instead = (fault: Fault): readonly string[] | undefined => {
    const code = codes[fault.kind];
    if (code !== undefined) throw queryFailed({ kind, code, name });
    if (fault.kind === 'nonsense') return nonsense[kind];
    const earlier = fault.kind === 'stale' ? told.by(question, clock.now() - fault.ms) : undefined;
    return earlier && heard(earlier);
  };
  return callWithFault({
    message: sendOut({ service: 'dns', operation: kind.toUpperCase(), region: from }),
    work,
    instead,
    clock,
  });
};

const answerOf = (asked: Promise<readonly string[]>): Promise<ResolverAnswer> =>
  asked.then(
    (values) => ({ values }),
    (error: unknown) => ({ error }),
  );

const heard = (told: ResolverAnswer): readonly string[] => {
  if ('error' in told) throw told.error;
  return told.values;
};

const codes: Partial<Record<Fault['kind'], string>> = {
  nxdomain: 'ENOTFOUND',
  servfail: 'ESERVFAIL',
  empty: 'ENODATA',
};

const queryFailed = ({ kind, code, name }: { kind: Kind; code: string; name: string }): Error => {
  const syscall = kind === 'cname' ? 'queryCname' : 'queryTxt';
  return Object.assign(new Error(`${syscall} ${code} ${name}`), { code, syscall, hostname: name });
};

/** Well-formed answers that a resolver has made up. */
const nonsense: Readonly<Record<Kind, readonly string[]>> = {
  cname: ['parked.example.net'],
  txt: ['v=spf1 -all', '\u0000\u001b[31mepoch=99999;{"x"}\ufffd', ''],
};
