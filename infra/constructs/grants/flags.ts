import { namesIn } from '../../../functions/contract/deployment.ts';
import { takeoverIn } from '../../../functions/contract/takeover.ts';
import { arns, datastoresAt, type RegionContext } from '../region-context.ts';
import { inOwnAccount } from './backups.ts';
import { type Grant, grant, together } from './grant.ts';

/** Permissions for the `dns.takeover` flags. They are empty unless this is a takeover Region. */
export const flagGrants = (context: RegionContext) => {
  const { config, region } = context;
  const isRefuge = datastoresAt(context).some(([, datastore]) => takeoverIn(datastore, region));
  const buckets = isRefuge ? [arns(context).bucket(namesIn(config).flagBucket(region))] : [];
  const conditions = inOwnAccount(context);
  const onFlags = (sid: string, action: string): Grant =>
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
    readFlags: together(onFlags('ReadFlags', 's3:GetObject'), list),
    raiseFlags: onFlags('RaiseFlags', 's3:PutObject'),
    deleteFlags: onFlags('DeleteFlags', 's3:DeleteObject'),
  };
};
