import { paginateGetParameterHistory, SSMClient } from '@aws-sdk/client-ssm';
import { names } from '../../functions/contract/names.ts';
import type { PublishedVersion } from '../source.ts';
import type { DatastoreRegion } from './connect.ts';

/** Reads all versions of a Region's endpoint parameter, oldest first. Parameter Store keeps the last 100. */
export const readPublishedVersions = async ({
  connect,
  region,
  datastore,
}: DatastoreRegion): Promise<readonly PublishedVersion[]> => {
  const client = connect(SSMClient, region);
  const versions: PublishedVersion[] = [];
  const query = { Name: names.endpointParameter(datastore), MaxResults: 50 };
  for await (const { Parameters = [] } of paginateGetParameterHistory({ client }, query))
    for (const { Version = 0, Value = '', LastModifiedDate } of Parameters)
      versions.push({ version: Version, value: Value, at: LastModifiedDate?.getTime() ?? 0 });
  return versions.sort((a, b) => a.version - b.version);
};
