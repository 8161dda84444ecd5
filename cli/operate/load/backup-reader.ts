import {
  GetObjectCommand,
  type GetObjectCommandInput,
  type GetObjectCommandOutput,
  S3Client,
} from '@aws-sdk/client-s3';
import { getDefaultRoleAssumer } from '@aws-sdk/client-sts';
import { buildClientOptions } from '../../../functions/aws/clients.ts';
import { getRegionPartition } from '../../../functions/contract/aws-regions.ts';
import { type Deployment, deploymentNames } from '../../../functions/contract/deployment.ts';
import type { Region } from '../../../functions/contract/region.ts';
import type { Runtime } from '../../../functions/middleware/runtime.ts';
import { isDenial } from '../../../functions/shared/call-result.ts';

export type GetObject = (input: GetObjectCommandInput) => Promise<GetObjectCommandOutput>;

/** STS refused the role, which it also does if the role does not exist. */
export class RoleDenied extends Error {
  override readonly name = 'RoleDenied';
}

export const getReaderRoleArn = (deployment: Deployment, region: Region): string =>
  `arn:${getRegionPartition(region) ?? 'aws'}:iam::${deployment.account}:role/${deploymentNames(deployment).backupReaderRole(region)}`;

/**
 * Reads a Region's backups with the user's own credentials, which suffice for a tagged role. After a denial, it assumes
 * the backup reader role through that Region's STS, because any other Region may be down.
 */
export const createBackupReader = (
  link: Pick<Runtime, 'credentials' | 'transport' | 'log'>,
  { deployment, region }: { readonly deployment: Deployment; readonly region: Region },
): GetObject => {
  const options = buildClientOptions(link, region, 'here');
  const asUser = new S3Client(options);
  const assumeRole = getDefaultRoleAssumer(options);
  const role = { RoleArn: getReaderRoleArn(deployment, region), RoleSessionName: 'gdf-load' };
  const asReader = new S3Client({
    ...options,
    // A load can outlast the role's one-hour session. The SDK calls this again before the credentials expire.
    credentials: async () =>
      assumeRole(await asUser.config.credentials(), role).catch((cause: unknown) => {
        throw isDenial(Object(cause).name) ? new RoleDenied(role.RoleArn, { cause }) : cause;
      }),
  });
  let isDenied = false;
  return async (input) => {
    try {
      if (!isDenied) return await asUser.send(new GetObjectCommand(input));
    } catch (error) {
      if (!isDenial(Object(error).name)) throw error;
      isDenied = true;
    }
    return asReader.send(new GetObjectCommand(input));
  };
};
