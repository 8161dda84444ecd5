import type { Access } from '../contract/config.ts';
import type { Epoch } from '../contract/epoch.ts';
import { PublicationFailed } from '../contract/errors.ts';
import type { Intent } from '../contract/journal.ts';
import { parseJson } from '../contract/parse-json.ts';
import { formatZodIssues } from '../contract/problems.ts';
import { PublishedEndpoint } from '../contract/published-endpoint.ts';
import type { Region } from '../contract/region.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { compareEpochs } from '../shared/epoch.ts';
import { normalizeHost } from '../shared/host.ts';
import type { CallResult, MemberView, Parameter } from '../views.ts';
import { selectEndpoints } from './compatible-mode.ts';
import type { Observation, PublishedResult } from './observation.ts';

/** Returns the parameter with the highest epoch across all Regions. */
export const getHighestEpochParameter = ({
  published,
}: Pick<Observation, 'published'>): PublishedEndpoint | undefined =>
  findHighestEpochValue([...published.values()].map(valueOrUndefined));

/** Returns the latest `promotedAt` that any Region publishes, as a Unix timestamp in milliseconds. */
export const getLatestPromotionTime = ({ published }: Pick<Observation, 'published'>): number | undefined => {
  const times = [...published.values()]
    .flatMap((result) => valueOrUndefined(result)?.promotedAt ?? [])
    .map((text) => Date.parse(text));
  return times.length > 0 ? Math.max(...times) : undefined;
};

/** Returns the endpoint that this Region publishes. Undefined if its parameter is missing, invalid or unreadable. */
export const getLocalParameter = ({ localRegion, published }: Observation): PublishedEndpoint | undefined =>
  valueOrUndefined(published.get(localRegion));

/** Whether the parameter contains text that cannot be parsed, such as a manual edit. Such text may be replaced. */
export const isInvalidParameter = (result: PublishedResult | undefined): boolean =>
  result !== undefined && 'garbled' in result;

/** Marks a value that ElastiCache contradicts. See edited-parameter.ts. */
export const markRefuted = (parameter: PublishedEndpoint): PublishedResult => ({
  outcome: 'unknown',
  detail: 'the parameter points to a primary that ElastiCache has not reported',
  garbled: true,
  refuted: parameter,
});

export const getRefutedValue = (result: PublishedResult | undefined): PublishedEndpoint | undefined =>
  result !== undefined && 'refuted' in result ? result.refuted : undefined;

/** Whether someone has turned the parameter into a SecureString. It cannot be written until it is deleted. */
export const isEncrypted = (result: PublishedResult | undefined): boolean =>
  result !== undefined && 'isEncrypted' in result;

/**
 * Parses a datastore's parameter. Invalid text is `unknown`, never "nothing is published". A value for a different
 * datastore is also `unknown`, because a copy of it would be written to that datastore's parameter.
 */
export const parsePublished = (result: CallResult<Parameter | undefined>, datastore: string): PublishedResult => {
  if (result.outcome !== 'answered') return result;
  if (result.value === undefined) return { outcome: 'answered', value: undefined };
  if (result.value.isEncrypted)
    return { outcome: 'unknown', detail: 'the parameter is a SecureString', garbled: true, isEncrypted: true };
  const parsed = PublishedEndpoint.safeParse(parseJson(result.value.value));
  return parsed.success && parsed.data.datastore === datastore
    ? { outcome: 'answered', value: parsed.data }
    : { outcome: 'unknown', detail: `the parameter does not contain a valid endpoint for ${datastore}`, garbled: true };
};

/**
 * Builds the value to publish for this Region's member. The endpoints only ever come from ElastiCache. Throws
 * `PublicationFailed` if ElastiCache does not report valid endpoints.
 */
export const buildPublishedEndpoint = (
  member: MemberView,
  facts: {
    datastore: string;
    region: Region;
    epoch: Epoch;
    tls: boolean;
    promotedAt: string | undefined;
    separated?: boolean;
    previous?: Pick<PublishedEndpoint, 'primary'> | undefined;
  },
): PublishedEndpoint => {
  const { cluster: _, ...hosts } = selectEndpoints(member, facts.previous);
  const parsed = PublishedEndpoint.safeParse({
    datastore: facts.datastore,
    epoch: facts.epoch,
    primaryRegion: facts.region,
    ...hosts,
    port: member.port,
    tls: facts.tls,
    ...(facts.promotedAt && { promotedAt: facts.promotedAt }),
    ...(facts.separated && { separated: true }),
  });
  if (parsed.success) return parsed.data;
  throw new PublicationFailed(
    `ElastiCache does not report a publishable endpoint in ${facts.region}: ${formatZodIssues(parsed.error, 'the value')}`,
  );
};

/** The fields that a new publication inherits from the previous one. `primary` only selects the kind of endpoint. */
export type PreviousPublication = Pick<
  PublishedEndpoint,
  'primaryRegion' | 'primary' | 'promotedAt' | 'separated' | 'byHand'
>;

/**
 * Returns the promotion time to publish, which starts the cooldown. Republishing the same primary keeps the time, and
 * the first publication has none. A manually published time is not trusted.
 */
export const getPromotionTime = (
  { kind, to, calledAt }: Intent,
  previous: PreviousPublication | undefined,
): string | undefined => {
  if (kind === 'first') return undefined;
  // A switchover does not start a cooldown, and leaves the last failover's cooldown unchanged.
  if (kind === 'switchover') return previous?.promotedAt;
  const isSamePrimary = kind === 'adopt' && previous?.primaryRegion === to && !previous.byHand;
  // A time in the future was written by someone else, and would extend the cooldown until then.
  return isSamePrimary && !(previous.promotedAt !== undefined && previous.promotedAt > calledAt)
    ? previous.promotedAt
    : calledAt;
};

/**
 * Returns the published promotion time if this Region's last move was unplanned. A switchover also keeps that time, so
 * only the intent can tell.
 */
export const findUnplannedMoveTime = (
  intent: Intent | undefined,
  parameter: PublishedEndpoint | undefined,
): string | undefined =>
  intent?.kind === 'switchover'
    ? undefined
    : [intent?.calledAt, intent?.movedAt].find((at) => at === parameter?.promotedAt);

/** Lists the endpoints that any Region publishes, as far as they could be read. */
export const listPublishedHosts = ({ published }: Pick<Observation, 'published'>): string[] => [
  ...new Set([...published.values()].flatMap((result) => listEndpointHosts(valueOrUndefined(result)))),
];

/**
 * Lists the other Regions, each of which may take an epoch. They count whether or not they respond. An operator
 * approves an epoch by its number, which must not change if a Region responds at the time of the approval request but
 * not at the time of the promotion.
 */
export const listOtherMemberRegions = ({
  localRegion,
  published,
}: Pick<Observation, 'localRegion' | 'published'>): Region[] =>
  [...published.keys()].filter((region) => region !== localRegion);

/** Lists the Regions whose parameter could not be read. */
export const listUnreadableParameterRegions = ({ published }: Pick<Observation, 'published'>): Region[] =>
  [...published].flatMap(([region, { outcome }]) => (outcome === 'answered' ? [] : [region]));

/** The number of published endpoints that are stored. */
const maxHosts = 6;

/**
 * Returns the published endpoints to store, oldest first. They show that an existing DNS record is ours. An intent only
 * contains the endpoints that could be read when it was accepted, so without this list, one failed read could
 * permanently block changes to the DNS record.
 */
export const updateKnownHosts = (
  previous: readonly string[] | undefined,
  observation: Pick<Observation, 'published'>,
): string[] => {
  const currentHosts = listPublishedHosts(observation);
  return [...(previous ?? []).filter((host) => !currentHosts.includes(host)), ...currentHosts].slice(-maxHosts);
};

/** Lists the endpoints that a parameter points clients to. */
export const listEndpointHosts = (
  parameter: Pick<PublishedEndpoint, 'primary' | 'configuration'> | undefined,
): string[] => [parameter?.primary, parameter?.configuration].flatMap((host) => host ?? []);

/** Whether a host is one of the parameter's endpoints. */
export const isHostOf = (parameter: PublishedEndpoint | undefined, host = ''): boolean =>
  listEndpointHosts(parameter).map(normalizeHost).includes(normalizeHost(host));

/** Returns the endpoint that a parameter points clients to, for use in messages. */
export const getTargetHost = (parameter: PublishedEndpoint): string =>
  listEndpointHosts(parameter).at(-1) ?? 'no known endpoint';

/**
 * Whether a parameter contains the endpoints that ElastiCache currently reports for its cluster. The reader endpoint
 * may be missing, because it is optional in a manually written parameter.
 */
export const matchesEndpoints = (
  parameter: PublishedEndpoint,
  member: Pick<PublishedEndpoint, 'primary' | 'reader' | 'configuration' | 'port'> & Pick<MemberView, 'cluster'>,
  tls: boolean,
): boolean => {
  const hostsMatch = (host: string | undefined, actual: string | undefined): boolean =>
    host?.toLowerCase() === actual?.toLowerCase();
  // Without the configured encryption, clients would send their passwords in clear text.
  if (parameter.port !== member.port || parameter.tls !== tls) return false;
  if (parameter.reader !== undefined && !hostsMatch(parameter.reader, member.reader)) return false;
  return selectEndpoints(member, parameter).cluster
    ? parameter.primary === undefined && hostsMatch(parameter.configuration, member.configuration)
    : parameter.configuration === undefined && hostsMatch(parameter.primary, member.primary);
};

/** Whether a value lacks the TLS that this Region's configuration requires. It may predate that setting. */
export const lacksRequiredTls = (parameter: PublishedEndpoint, access: Pick<Access, 'tls'>): boolean =>
  access.tls && !parameter.tls;

/** Returns the value with the highest epoch among those that could be read. */
export const findHighestEpochValue = (
  parameters: readonly (PublishedEndpoint | undefined)[],
): PublishedEndpoint | undefined =>
  parameters.reduce<PublishedEndpoint | undefined>(
    (highest, parameter) =>
      parameter && (!highest || compareEpochs(parameter.epoch, highest.epoch) > 0) ? parameter : highest,
    undefined,
  );

/** Whether two published values are equal, regardless of field order. */
export const isSamePublishedValue = (a: PublishedEndpoint, b: PublishedEndpoint): boolean =>
  canonicalJson(a) === canonicalJson(b);

/** Serialises to JSON with sorted fields, so that equal values produce equal text. */
export const canonicalJson = (value: unknown): string =>
  JSON.stringify(value, (_, member) =>
    member !== null && typeof member === 'object' && !Array.isArray(member)
      ? Object.fromEntries(
          Object.keys(member)
            .sort()
            .map((key) => [key, member[key]]),
        )
      : member,
  );
