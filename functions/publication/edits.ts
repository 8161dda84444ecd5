import { hasServices } from '../contract/ecs-services.ts';
import type { Standing } from '../contract/journal.ts';
import { addressMembers, hostMembers, names, plainMembers } from '../contract/names.ts';
import type { Copying } from '../contract/plain-parameters.ts';
import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import type { Parameter } from '../ports.ts';
import { nameOf, type Problem } from '../problems/problem.ts';
import { valueIfAnswered } from '../shared/call-result.ts';
import { groupIdOf } from '../shared/host.ts';
import { timeOf } from '../shared/time.ts';
import type { PublishedResult } from '../state/observation.ts';
import { isEncrypted, isGarbled, refutedValue } from '../state/published-parameter.ts';

/** What people are told of an edited parameter. A repair does not reach the clients that have read it. All pure. */

/** What was found in this Region's endpoint parameter, and in its plain parameters. */
export interface Edits {
  readonly endpoint: string | undefined;
  readonly plain: string | undefined;
}

/** The problems of a pass. A repaired edit is found only once, so it stays a problem until its page is sent. */
export const editProblems = (
  { endpoint, plain }: Edits,
  { cache, standing = [] }: { readonly cache: Copying; readonly standing: readonly Standing[] | undefined },
): readonly Problem[] => {
  const problem = (kind: Omit<Problem, 'detail'>, found: string | undefined): Problem[] => {
    const detail = found ?? standing.find(({ reason, pagedAt }) => reason === nameOf(kind) && !pagedAt)?.detail;
    return detail === undefined ? [] : [{ ...kind, detail }];
  };
  return [
    ...problem({ reason: 'ParameterEdited' }, endpoint),
    // A task reads the plain parameters once, and keeps the values for as long as it runs.
    ...problem({ reason: 'ParameterEdited', of: 'plain', wakes: hasServices(cache) }, plain),
  ];
};

/** Describes this Region's endpoint parameter if it is garbled or refuted, or if `isWrong` holds for its value. */
export const endpointEdit = (
  name: string,
  own: PublishedResult | undefined,
  isWrong: (parameter: PublishedEndpoint) => boolean,
): string | undefined => {
  const read = valueIfAnswered(own);
  const parameter = read && isWrong(read) ? read : refutedValue(own);
  // A client that does not validate the JSON may still find a host in it.
  if (!parameter)
    return isGarbled(own) && !isEncrypted(own)
      ? `${names.endpointParameter(name)} was set to an invalid value`
      : undefined;
  const { primary, reader, configuration, port, primaryRegion, separated } = parameter;
  const hosts = [primary, configuration].filter((host) => host !== undefined).join(' and ');
  const value = `${hosts}:${port}${reader === undefined ? '' : ` (reader: ${reader})`}`;
  const claim = `${separated ? 'separated cluster' : 'primary'} in ${primaryRegion}`;
  return `${names.endpointParameter(name)} was set to ${value}, and ElastiCache has reported no ${claim} with these endpoints`;
};

/**
 * Whether a value has a host outside ElastiCache, which shows an edit without a call to any API. A host that is `known` to
 * be real must pass this test first, because AWS does not promise the form of its names.
 */
export const hasForeignHost = (parameter: PublishedEndpoint, known: string | undefined): boolean =>
  known !== undefined &&
  groupIdOf(known) !== undefined &&
  hostMembers.flatMap((member) => parameter[member] ?? []).some((host) => groupIdOf(host) === undefined);

/** A plain parameter that differs from the endpoint parameter. `found` is absent if it does not exist. */
export interface DifferingCopy {
  readonly name: string;
  readonly found: Parameter | undefined;
}

/**
 * Describes the hosts, ports and URLs that were edited. A publication writes its plain parameters after the endpoint
 * parameter. So one that differs and is older has only not followed yet, and one that is newer was written by others.
 */
export const plainEdit = (
  copies: readonly DifferingCopy[],
  { datastore, publishedAt }: { readonly datastore: string; readonly publishedAt: Date | undefined },
): string | undefined => {
  const addresses = [...plainMembers, ...addressMembers].map((member) => names.plainParameter(datastore, member));
  const edits = copies.flatMap(({ name, found: { value = '', changedAt, isEncrypted: isSecure } = {} }) =>
    addresses.includes(name) && !isSecure && changedAt && publishedAt && changedAt > publishedAt
      ? `${name} was set to ${isPrintable(value) ? value : 'another value'} at ${timeOf(changedAt.getTime())}`
      : [],
  );
  return edits.join('; ') || undefined;
};

/** A port, or a host with at most a scheme and a port. Any other text may hold a password, or a command for the reader. */
const isPrintable = (value: string): boolean =>
  value.length <= 253 && /^(\d+|(rediss?:\/\/)?[a-z0-9-]+(\.[a-z0-9-]+)+(:\d{1,5})?)$/i.test(value);
