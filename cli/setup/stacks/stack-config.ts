import { GetObjectCommand } from '@aws-sdk/client-s3';
import { strFromU8, unzipSync } from 'fflate';
import * as z from 'zod';
import { Config, Datastore } from '../../../functions/contract/config.ts';
import { parseJson } from '../../../functions/contract/parse-json.ts';
import { DatastoreName } from '../../../functions/contract/region.ts';
import { type CallTarget, formatErrorSummary } from '../../output/failure.ts';
import { connectToS3, type StackAccess } from './connect.ts';
import { explainDeployFailure } from './explain.ts';
import type { DeployedStack, Template } from './read-stack.ts';

/** The configuration that a stack was deployed with. A stack without functions has neither member. */
export interface StackConfig {
  readonly deployedConfig?: Config;
  /** Why the configuration could not be read. */
  readonly configError?: string;
}

/** Downloads a stack's configuration, which only the functions' zip file contains. Never rejects. */
export const readStackConfig = async (
  aws: StackAccess,
  { target, deployed }: { readonly target: CallTarget; readonly deployed: DeployedStack | undefined },
): Promise<StackConfig> => {
  const key = deployed && findCodeKey(deployed.template);
  const bucket = deployed?.parameters.CodeBucket ?? Object(deployed?.template.Parameters?.CodeBucket).Default;
  if (key === undefined || bucket === undefined) return {};
  try {
    const command = new GetObjectCommand({ Bucket: bucket, Key: key, ExpectedBucketOwner: target.account });
    const { Body } = await connectToS3(aws, target).send(command);
    const deployedConfig = Body && unzipConfig(await Body.transformToByteArray());
    return deployedConfig ? { deployedConfig } : { configError: 'an incompatible version deployed it' };
  } catch (error) {
    if (/^NoSuch/.test(Object(error).name)) return { configError: `its code is no longer in ${bucket}` };
    return { configError: explainDeployFailure(formatErrorSummary(error), target) };
  }
};

/** The key is a hash of the code and the configuration. Pure. */
export const findCodeKey = ({ Resources }: Template): string | undefined =>
  Object.values(Resources)
    .map(({ Properties }) => Object(Properties?.Code).S3Key)
    .find((key) => typeof key === 'string');

/** Undefined if this version cannot parse the configuration. Pure. */
export const unzipConfig = (zip: Uint8Array): Config | undefined => {
  const [file] = Object.values(unzipSync(zip, { filter: ({ name }) => name === 'config.json' }));
  return DeployedConfig.safeParse(parseJson(file && strFromU8(file))).data;
};

/**
 * Opens the `config.json` of any release. Those up to 0.9.0 may store three settings that no longer exist, and omit
 * `announcePrimary` if it is off.
 */
const DeployedConfig = Config.extend({
  datastores: z.record(DatastoreName, Datastore.extend({ announcePrimary: z.boolean().default(false) })),
  fewerWakes: z.unknown().optional(),
  wakeOnCompositeAlarms: z.unknown().optional(),
  backupsOnly: z.unknown().optional(),
}).transform(({ fewerWakes, wakeOnCompositeAlarms, backupsOnly, ...config }): Config => config);
