import { deploymentNames } from '../../../functions/contract/deployment.ts';
import { getTakeoverForRegion } from '../../../functions/contract/takeover.ts';
import { createArnBuilder, listLocalDatastores, type RegionContext } from '../region-context.ts';
import { getSameAccountCondition } from './backups.ts';
import { combineGrants, type Grant, grant } from './grant.ts';

/** Permissions for the `dns.takeover` flags. They are empty unless this is a takeover Region. */
export const flagGrants = (context: RegionContext) => {
  const { config, region } = context;
  const isTakeoverRegion = listLocalDatastores(context).some(([, datastore]) =>
    getTakeoverForRegion(datastore, region),
  );
  const buckets = isTakeoverRegion
    ? [createArnBuilder(context).bucket(deploymentNames(config).flagBucket(region))]
    : [];
  const conditions = getSameAccountCondition(context);
  const flagGrant = (sid: string, action: string): Grant =>
    grant({
      sid,
      actions: [action],
      resources: buckets.map((bucket) => `${bucket}/*`),
      conditions,
      because: 'The bucket contains only one flag per datastore.',
    });
  // Without this permission, S3 returns 403 for a flag that does not exist.
  const listBucketGrant = grant({ sid: 'FindFlags', actions: ['s3:ListBucket'], resources: buckets, conditions });

  return {
    readFlags: combineGrants(flagGrant('ReadFlags', 's3:GetObject'), listBucketGrant),
    setFlags: flagGrant('RaiseFlags', 's3:PutObject'),
    deleteFlags: flagGrant('DeleteFlags', 's3:DeleteObject'),
  };
};
