import {
  ListResourceRecordSetsCommand,
  type ListResourceRecordSetsCommandInput,
  type ListResourceRecordSetsCommandOutput,
  type ResourceRecordSet,
} from '@aws-sdk/client-route-53';
import { normalizeHost } from '../shared/host.ts';
import { given } from './given.ts';

type Send = (command: ListResourceRecordSetsCommand) => Promise<ListResourceRecordSetsCommandOutput>;
type StartAt = Omit<ListResourceRecordSetsCommandInput, 'HostedZoneId' | 'MaxItems'>;

/**
 * All record sets of these names, by name. Route 53 lists a zone in order, 300 sets per page. So one call is usually
 * enough for the names of many datastores.
 * https://docs.aws.amazon.com/Route53/latest/APIReference/API_ListResourceRecordSets.html
 */
export const readRecordSets = async (
  send: Send,
  { zone, names }: { readonly zone: string; readonly names: readonly string[] },
): Promise<ReadonlyMap<string, readonly ResourceRecordSet[]>> => {
  const wanted = names.map(normalizeHost).toSorted((a, b) => (orderOf(a) < orderOf(b) ? -1 : 1));
  const found = new Map<string, ResourceRecordSet[]>(wanted.map((name) => [name, []]));
  let start: StartAt | undefined = { StartRecordName: wanted[0] };
  while (start !== undefined) {
    const page = await send(new ListResourceRecordSetsCommand({ HostedZoneId: zone, ...start }));
    for (const set of given(page.ResourceRecordSets, 'record sets'))
      found.get(normalizeHost(set.Name ?? ''))?.push(set);
    start = page.IsTruncated === true ? nextStart(page, wanted) : undefined;
  }
  return found;
};

/** Where to continue: at the rest of a name that the page cut off, or at the first wanted name after the page. */
const nextStart = (page: ListResourceRecordSetsCommandOutput, wanted: readonly string[]): StartAt | undefined => {
  const next = normalizeHost(given(page.NextRecordName, 'the next name'));
  const name = wanted.find((each) => orderOf(each) >= orderOf(next));
  if (name !== next) return name === undefined ? undefined : { StartRecordName: name };
  const { NextRecordType: StartRecordType, NextRecordIdentifier: StartRecordIdentifier } = page;
  return { StartRecordName: name, StartRecordType, StartRecordIdentifier };
};

/** The sort key of a name. Route 53 lists `www.example.com` as `com.example.www.`. */
const orderOf = (name: string): string => `${name.split('.').toReversed().join('.')}.`;
