import { deploymentNames } from '../../../functions/contract/deployment.ts';
import { getTakeoverForRegion } from '../../../functions/contract/takeover.ts';
import { arns, datastoresInRegion, type RegionContext } from '../region-context.ts';
import { inOwnAccount } from './backups.ts';
import { combineGrants, type Grant, grant } from './grant.ts';

/** Permissions for the `dns.takeover` flags. They are empty unless this is a takeover Region. */
export const flagGrants = (context: RegionContext) => {
  const { config, region } = context;
  const isTakeoverRegion = datastoresInRegion(context).some(([, datastore]) => getTakeoverForRegion(datastore, region));
  const buckets = isTakeoverRegion ? [arns(context).bucket(deploymentNames(config).flagBucket(region))] : [];
  const conditions = inOwnAccount(context);
  const flagGrant = (sid: string, action: string): Grant =>
    grant({
      sid,
      actions: [action],
      resources: buckets.map((bucket) => `${bucket}/*`),
      conditions,
      because: 'The bucket contains only one flag per datastore.',
    });
  // Without this permission, S3 returns 403 for a flag that does not exist.
  const list = grant({ sid: 'FindFlags', actions: ['s3:ListBucket'], resources: buckets, conditions });

  return {
    readFlags: combineGrants(flagGrant('ReadFlags', 's3:GetObject'), list),
    raiseFlags: flagGrant('RaiseFlags', 's3:PutObject'),
    deleteFlags: flagGrant('DeleteFlags', 's3:DeleteObject'),
  };
};
