import type { ServiceId } from '../../sandbox/aws/service.ts';
import { matchesHandlerName, type NonAwsService } from '../../sandbox/faults.ts';
import type { Entry } from '../../sandbox/history.ts';

/**
 * The Regions by their roles: `home` is lost, `heir` takes over, `witness` has no member, and `third` is the other
 * member if there are three.
 */
export const places = { home: 'us-east-1', heir: 'us-west-2', witness: 'eu-west-1', third: 'eu-central-1' } as const;
type Part = keyof typeof places;

/** A call site: the function that makes the call and its Region, and the target operation and its Region. */
export interface Site {
  /** The name of the handler, which is also the name of the state. */
  readonly function: string;
  readonly at: Part;
  readonly service: ServiceId | NonAwsService;
  readonly operation: string;
  readonly to: Part;
}

/** The text that names a site in reports. */
export const describeSite = ({ function: name, at, service, operation, to }: Site): string =>
  `${name}@${at} ${service}:${operation} ${to}`;

/** Returns the distinct call sites in a history, keyed by their text, in order of first call. */
export const sitesIn = (entries: readonly Entry[], handlers: readonly string[]): ReadonlyMap<string, Site> => {
  const sites = new Map<string, Site>();
  const known = new Map<string, string>();
  for (const { kind, name, region, detail } of entries) {
    if ((kind !== 'call' && kind !== 'errand') || typeof detail?.function !== 'string') continue;
    const { function: physical, from } = detail;
    const handler = known.get(physical) ?? handlers.find((each) => matchesHandlerName(physical, each)) ?? physical;
    known.set(physical, handler);
    const [service, operation = ''] = name.split(':');
    // The history puts the id of the service, or of the kind of message, before the colon.
    const site = {
      function: handler,
      at: partOf(from),
      service: service as Site['service'],
      operation,
      to: partOf(region),
    };
    sites.set(describeSite(site), site);
  }
  return sites;
};

const partOf = (region: unknown): Part => {
  for (const part of ['home', 'heir', 'witness', 'third'] as const) if (places[part] === region) return part;
  throw new RangeError(`${region} plays no part`);
};
