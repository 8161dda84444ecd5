import type {
  HostedZone,
  ListHostedZonesRequest,
  ListHostedZonesResponse,
  ListResourceRecordSetsRequest,
  ListResourceRecordSetsResponse,
  ResourceRecordSetProtection,
  ResourceRecordSetProtectionKey,
} from '@aws-sdk/client-route-53';
import { applyBatch, type RecordSets } from './changes.ts';
import {
  compareSets,
  formatRecordSet,
  getRecordSetKey,
  invalidInputError,
  normaliseName,
  type Position,
  protectedSetsError,
  type RecordSet,
} from './record-set.ts';
import type { WellFormedChange } from './request.ts';

/** The properties of a zone to create. */
export interface ZoneProperties {
  /** `Z0SESSIONS0EXAMPLE`, without the prefix `/hostedzone/`. */
  readonly id: string;
  readonly name: string;
  /** AWS only resolves private zones inside VPCs. The sandbox's DNS server resolves both kinds. */
  readonly private: boolean;
}

/** A zone as the DNS servers serve it. It only includes propagated changes, so it can lag behind the API. */
export interface PublishedZone {
  readonly name: string;
  readonly private: boolean;
  readonly sets: readonly RecordSet[];
}

const NAME_SERVERS = [
  'ns-0.awsdns-00.com.',
  'ns-512.awsdns-00.net.',
  'ns-1024.awsdns-00.org.',
  'ns-1536.awsdns-00.co.uk.',
];

/** A hosted zone: the state that the API reports, and the state that has reached the DNS servers. */
export class Zone {
  readonly id: string;
  readonly name: string;
  readonly private: boolean;
  /** True while a batch is being applied. Other batches are rejected in the meantime. */
  busy = false;
  #sets: RecordSets;
  #published: { readonly sets: RecordSets; readonly serial: number };
  #serial = 0;
  /** Protections by record name and type. A protected record set cannot be created, changed or deleted. */
  readonly #protections = new Map<string, ResourceRecordSetProtection>();

  constructor(properties: ZoneProperties) {
    this.id = properties.id;
    this.name = normaliseName(properties.name);
    this.private = properties.private;
    this.#sets = new Map(buildApexSets(this.name).map((set) => [getRecordSetKey(set), set]));
    this.#published = { sets: this.#sets, serial: 0 };
  }

  /** Adds or removes protections. https://docs.aws.amazon.com/Route53/latest/DeveloperGuide/rrset-protection.html */
  protect(protections: readonly ResourceRecordSetProtection[]): void {
    for (const protection of protections) this.#protections.set(toProtectionKey(protection), protection);
  }

  unprotect(keys: readonly ResourceRecordSetProtectionKey[]): void {
    for (const key of keys) this.#protections.delete(toProtectionKey(key));
  }

  get protections(): ResourceRecordSetProtection[] {
    return [...this.#protections.values()];
  }

  /**
   * Atomically changes the state that the API reports. The returned function publishes the new state to the DNS
   * servers, where an older state never replaces a newer one.
   */
  change(changes: readonly WellFormedChange[]): () => void {
    const protectedChanges = changes.filter(({ set }) =>
      this.#protections.has(toProtectionKey({ RecordName: set.Name, RecordType: set.Type })),
    );
    if (protectedChanges.length > 0)
      throw protectedSetsError(
        protectedChanges.map(({ set }) => `Resource record set ${formatRecordSet(set)} is protected from changes`),
      );
    const sets = applyBatch(this.name, this.#sets, changes);
    this.#serial += 1;
    const serial = this.#serial;
    this.#sets = sets;
    return () => {
      if (serial > this.#published.serial) this.#published = { sets, serial };
    };
  }

  /** Every record set, in the order of ListResourceRecordSets. */
  list(): RecordSet[] {
    return [...this.#sets.values()].sort(compareSets);
  }

  published(): PublishedZone {
    return { name: this.name, private: this.private, sets: [...this.#published.sets.values()] };
  }

  describe(): HostedZone {
    return {
      Id: `/hostedzone/${this.id}`,
      Name: this.name,
      CallerReference: this.id,
      Config: { PrivateZone: this.private },
      ResourceRecordSetCount: this.#sets.size,
    };
  }

  get nameServers(): string[] {
    return NAME_SERVERS.map((server) => server.replace(/\.$/, ''));
  }
}

const toProtectionKey = ({ RecordName = '', RecordType }: ResourceRecordSetProtectionKey): string =>
  `${normaliseName(RecordName)} ${RecordType}`;

/**
 * The two record sets of every new zone: https://docs.aws.amazon.com/Route53/latest/DeveloperGuide/SOA-NSrecords.html
 */
const buildApexSets = (name: string): RecordSet[] => [
  { Name: name, Type: 'NS', TTL: 172_800, ResourceRecords: NAME_SERVERS.map((Value) => ({ Value })) },
  {
    Name: name,
    Type: 'SOA',
    TTL: 900,
    ResourceRecords: [{ Value: 'ns-0.awsdns-00.com. awsdns-hostmaster.amazon.com. 1 7200 900 1209600 86400' }],
  },
];

/** https://docs.aws.amazon.com/Route53/latest/APIReference/API_ListResourceRecordSets.html */
const SETS_MAX = 300;
const ZONES_MAX = 100;

/** One page of a zone's record sets, beginning at the requested start. */
export const listSets = (zone: Zone, request: ListResourceRecordSetsRequest): ListResourceRecordSetsResponse => {
  const { StartRecordName, StartRecordType, StartRecordIdentifier } = request;
  if (StartRecordType !== undefined && StartRecordName === undefined)
    throw invalidInputError('The input is not valid: a record type was given to start from, but no record name.');
  if (StartRecordIdentifier !== undefined && StartRecordType === undefined)
    throw invalidInputError('The input is not valid: a set identifier was given to start from, but no record type.');
  const max = getPageSize(request.MaxItems, SETS_MAX);
  const start: Position | undefined =
    StartRecordName === undefined
      ? undefined
      : {
          Name: normaliseName(StartRecordName),
          Type: StartRecordType,
          SetIdentifier: StartRecordIdentifier,
        };
  const remainingSets = zone.list().filter((set) => start === undefined || compareSets(set, start) >= 0);
  const next = remainingSets[max];
  return {
    ResourceRecordSets: structuredClone(remainingSets.slice(0, max)),
    IsTruncated: next !== undefined,
    ...(next && { NextRecordName: next.Name, NextRecordType: next.Type }),
    ...(next?.SetIdentifier !== undefined && { NextRecordIdentifier: next.SetIdentifier }),
    MaxItems: max,
  };
};

/** Lists one page of zones, in creation order. */
export const listZones = (zones: readonly Zone[], request: ListHostedZonesRequest): ListHostedZonesResponse => {
  const max = getPageSize(request.MaxItems, ZONES_MAX);
  const startIndex = request.Marker ? zones.findIndex(({ id }) => id === request.Marker) : 0;
  if (startIndex < 0)
    throw invalidInputError(`The input is not valid: there is no hosted zone ${request.Marker} to start from.`);
  const next = zones[startIndex + max];
  return {
    HostedZones: zones.slice(startIndex, startIndex + max).map((zone) => zone.describe()),
    Marker: request.Marker,
    IsTruncated: next !== undefined,
    ...(next && { NextMarker: next.id }),
    MaxItems: max,
  };
};

/** A size above the maximum is capped. */
const getPageSize = (requested: number | undefined, max: number): number => {
  const size = Number(requested ?? max);
  if (!Number.isInteger(size) || size < 1) throw invalidInputError(`The input is not valid: MaxItems is ${requested}.`);
  return Math.min(size, max);
};
