import {
  type Change,
  ChangeResourceRecordSetsCommand,
  ListResourceRecordSetProtectionsCommand,
  ListResourceRecordSetsCommand,
  type ListResourceRecordSetsCommandInput,
  type ListResourceRecordSetsCommandOutput,
  type ResourceRecordSet,
  Route53Client,
} from '@aws-sdk/client-route-53';
import { RecordBusy, RecordConflict } from '../contract/errors.ts';
import type { Adapter } from '../middleware/runtime.ts';
import type { DnsRecords } from '../ports.ts';
import { isThrottled } from '../shared/call-result.ts';
import { getErrorMessage } from '../shared/errors.ts';
import { normalizeHost } from '../shared/host.ts';
import { retryWhileThrottled } from '../shared/retry-throttled.ts';
import type { RecordSet } from '../views.ts';
import { createBatchedReader } from './batched-reader.ts';
import { createClientCache } from './clients.ts';
import { hasErrorName, requireField } from './responses.ts';

/** The maximum number of names that are looked up in one listing of a zone. */
const maxNames = 100;

/**
 * Route 53 allows five calls per second for the whole account, and rejects a change to a zone while it is still
 * applying an earlier change. A throttled call is retried after a random delay, within these limits.
 * https://docs.aws.amazon.com/Route53/latest/DeveloperGuide/DNSLimitations.html
 */
const retryLimits = { maxRetryMs: 8000, maxPauseMs: 2000 };

/**
 * Route 53. The SDK locates the control plane from this Region's partition. Only throttled calls are retried. If a
 * response is lost, the caller must re-read the record before retrying.
 * https://docs.aws.amazon.com/Route53/latest/APIReference/
 */
export const records: Adapter<DnsRecords> = (runtime) => {
  const clients = createClientCache(runtime, (options) => new Route53Client(options));
  const getClient = () => clients(runtime.settings.region, 'route53');
  const withRetries = <T>(call: () => Promise<T>): Promise<T> =>
    retryWhileThrottled({ clock: runtime.clock, ...retryLimits }, call).catch((error: unknown) => {
      throw isThrottled(error) ? new RecordBusy(getErrorMessage(error), { cause: error }) : error;
    });
  const readBatched = createBatchedReader(runtime, maxNames, (zone, names) =>
    readRecordSets((command) => withRetries(() => getClient().send(command)), { zone, names }),
  );

  return {
    read: async (zone, name) => (await readBatched(zone, normalizeHost(name)))?.map(toRecordSet) ?? [],

    // The response is sorted and starts at the given name, so the relevant names are on the first page.
    protected: async (HostedZoneId, StartRecordName) => {
      const { ResourceRecordSetProtections } = await withRetries(() =>
        getClient().send(new ListResourceRecordSetProtectionsCommand({ HostedZoneId, StartRecordName })),
      );
      return requireField(ResourceRecordSetProtections, 'protections').map(({ RecordName }) =>
        normalizeHost(RecordName ?? ''),
      );
    },

    change: async (HostedZoneId, { remove, create }) => {
      const Changes = [...remove.map(toChange('DELETE')), ...create.map(toChange('CREATE'))];
      try {
        const { ChangeInfo } = await withRetries(() =>
          getClient().send(new ChangeResourceRecordSetsCommand({ HostedZoneId, ChangeBatch: { Changes } })),
        );
        return requireField(ChangeInfo?.Id, "the change's id");
      } catch (error) {
        const rejection = getRejectionReason(error);
        throw rejection === undefined ? error : new RecordConflict(rejection, { cause: error });
      }
    },
  };
};

type Send = (command: ListResourceRecordSetsCommand) => Promise<ListResourceRecordSetsCommandOutput>;
type ListPosition = Omit<ListResourceRecordSetsCommandInput, 'HostedZoneId' | 'MaxItems'>;

/**
 * Reads all record sets for these names, keyed by name. Route 53 lists a zone in sorted order, 300 sets per page, so
 * one call usually covers many datastores.
 * https://docs.aws.amazon.com/Route53/latest/APIReference/API_ListResourceRecordSets.html
 */
const readRecordSets = async (
  send: Send,
  { zone, names }: { readonly zone: string; readonly names: readonly string[] },
): Promise<ReadonlyMap<string, readonly ResourceRecordSet[]>> => {
  const sortedNames = names.map(normalizeHost).toSorted((a, b) => (getSortKey(a) < getSortKey(b) ? -1 : 1));
  const setsByName = new Map<string, ResourceRecordSet[]>(sortedNames.map((name) => [name, []]));
  let start: ListPosition | undefined = { StartRecordName: sortedNames[0] };
  while (start !== undefined) {
    const page = await send(new ListResourceRecordSetsCommand({ HostedZoneId: zone, ...start }));
    for (const set of requireField(page.ResourceRecordSets, 'record sets'))
      setsByName.get(normalizeHost(set.Name ?? ''))?.push(set);
    start = page.IsTruncated === true ? getNextStart(page, sortedNames) : undefined;
  }
  return setsByName;
};

/**
 * Returns the position at which to continue listing. This is the next record set of a name that spans pages, or
 * otherwise the first requested name after this page.
 */
const getNextStart = (
  page: ListResourceRecordSetsCommandOutput,
  sortedNames: readonly string[],
): ListPosition | undefined => {
  const nextName = normalizeHost(requireField(page.NextRecordName, 'the next name'));
  const name = sortedNames.find((candidate) => getSortKey(candidate) >= getSortKey(nextName));
  if (name !== nextName) return name === undefined ? undefined : { StartRecordName: name };
  const { NextRecordType: StartRecordType, NextRecordIdentifier: StartRecordIdentifier } = page;
  return { StartRecordName: name, StartRecordType, StartRecordIdentifier };
};

/** The sort key of a name. Route 53 lists `www.example.com` as `com.example.www.`. */
const getSortKey = (name: string): string => `${name.split('.').toReversed().join('.')}.`;

/**
 * Returns the reason if Route 53 rejected the batch itself, because the DNS record changed since it was read or is
 * protected. One variant of the response contains only the reasons. The SDK names that error `Unknown` and puts the
 * reasons in `Messages`.
 */
const getRejectionReason = (error: unknown): string | undefined => {
  if (hasErrorName(error, 'InvalidChangeBatch')) return getErrorMessage(error);
  if (!hasErrorName(error, 'Unknown') || Object(error).$metadata?.httpStatusCode !== 400) return undefined;
  const reasons = [Object(Object(error).Messages).Message ?? getErrorMessage(error)].flat();
  return `[${reasons.join(', ')}]`;
};

const toRecordSet = (set: ResourceRecordSet): RecordSet => ({
  name: normalizeHost(requireField(set.Name, 'a name')),
  // A record of any other type prevents a CNAME with the same name. It is returned without values and marked as
  // `isUnsupported`, so that nothing modifies it.
  type: set.Type === 'TXT' ? 'TXT' : 'CNAME',
  ttl: set.TTL ?? 0,
  values: isSimpleRecord(set) ? (set.ResourceRecords ?? []).map(({ Value }) => requireField(Value, 'a value')) : [],
  isUnsupported: !isSimpleRecord(set) || set.SetIdentifier !== undefined || set.HealthCheckId !== undefined,
});

const isSimpleRecord = ({ Type, AliasTarget }: ResourceRecordSet): boolean =>
  AliasTarget === undefined && (Type === 'CNAME' || Type === 'TXT');

const toChange =
  (Action: 'DELETE' | 'CREATE') =>
  ({ name, type, ttl, values }: RecordSet): Change => ({
    Action,
    ResourceRecordSet: { Name: name, Type: type, TTL: ttl, ResourceRecords: values.map((Value) => ({ Value })) },
  });
