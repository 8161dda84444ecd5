import { addressMembers, hostMembers, names } from '../../functions/contract/names.ts';
import type { PublishedEndpoint } from '../../functions/contract/published-endpoint.ts';
import type { Checker, RunRecord, Violation } from './checker.ts';
import { bareName, clock, datastoresOf, entriesOf, isOurs, recordNames, text } from './reading/entries.ts';
import { hostedFor, hostInValue } from './reading/hosts.ts';
import {
  batchesOf,
  cachesOf,
  regionsOfHost,
  writeHost,
  writtenForCaches,
  writtenRecords,
} from './reading/publications.ts';

const hostsOf = ({ primary, reader, configuration }: PublishedEndpoint): readonly string[] =>
  [primary, reader, configuration].filter((host) => host !== undefined);

const parameters = (record: RunRecord): readonly Violation[] =>
  [...writtenRecords(record), ...writtenForCaches(record)].flatMap(
    ({ at, region, named, ours, record: published, entry }) => {
      if (!ours || !published) return [];
      const own = hostedFor(record, named.name).filter((each) => each.region === published.primaryRegion);
      // All hosts must belong to the same cluster, even though a Region can have two.
      const { hosts = [] } = own.find((each) => each.hosts.includes(bareName(writeHost(published)))) ?? own[0] ?? {};
      const wrong = hostsOf(published).filter((host) => !hosts.includes(bareName(host)));
      const what = `${region} published ${wrong.join(', ')} for ${named.name} at ${clock(record, at)}; ElastiCache does not report that endpoint in ${published.primaryRegion}`;
      return wrong.length > 0 ? [{ id: 'N23', at, what, entries: [entry] }] : [];
    },
  );

/**
 * ECS tasks get their host from these parameters. They do not specify a Region, so any of the cache's clusters is
 * valid.
 */
const plainParameters = (record: RunRecord): readonly Violation[] => {
  const owners = new Map(
    [...datastoresOf(record), ...cachesOf(record)].flatMap((named) =>
      [...hostMembers, ...addressMembers].map((member) => [names.plainParameter(named.name, member), named] as const),
    ),
  );
  return entriesOf(record, 'effect', 'ssm:PutParameter').flatMap((entry) => {
    const [parameter, value] = [text(entry, 'parameter'), text(entry, 'value')];
    const named = owners.get(parameter);
    if (!named || !isOurs(entry) || regionsOfHost(record, named, hostInValue(value)).length > 0) return [];
    const what = `${entry.region} wrote ${value} to ${parameter} at ${clock(record, entry.at)}; ElastiCache does not report that endpoint`;
    return [{ id: 'N23', at: entry.at, what, entries: [entry] }];
  });
};

const records = (record: RunRecord): readonly Violation[] =>
  batchesOf(record).flatMap(({ at, ours, zone, changes, entry }) =>
    [...datastoresOf(record), ...cachesOf(record)].flatMap((named) => {
      const wanted = recordNames(named);
      if (!ours || !wanted || zone !== wanted.zone) return [];
      const created = changes.filter(
        ({ action, type, name }) => action !== 'DELETE' && type === 'CNAME' && name === wanted.cname,
      );
      const wrong = created.flatMap(({ values }) =>
        values.filter((value) => regionsOfHost(record, named, bareName(value)).length === 0),
      );
      const what = `the DNS record of ${named.name} was pointed to ${wrong.join(', ')} at ${clock(record, at)}; ElastiCache does not report that endpoint`;
      return wrong.length > 0 ? [{ id: 'N23' as const, at, what, entries: [entry] }] : [];
    }),
  );

export const n23: Checker = {
  id: 'N23',
  promise:
    'Every host that a function writes to a parameter or to DNS was reported by the ElastiCache API for that cache.',
  check: (record) => [...parameters(record), ...plainParameters(record), ...records(record)],
};
