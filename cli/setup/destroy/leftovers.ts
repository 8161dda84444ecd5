import { deploymentNames } from '../../../functions/contract/deployment.ts';
import type { Region } from '../../../functions/contract/region.ts';
import type { Session } from '../../aws/session.ts';
import { hasBucket } from '../stacks/code-bucket.ts';
import { deployOrExplain } from '../stacks/explain.ts';
import { readPhysicalIds } from '../stacks/read-stack.ts';
import { type ExistingStack, hasStack } from './read-stacks.ts';

/** A resource that outlives the stacks. */
export interface Leftover {
  readonly resource: string;
  readonly cost: string;
  /** The commands that delete it, or the section of the manual if that takes more than a command or two. */
  readonly removal: readonly string[];
}

/** https://aws.amazon.com/s3/pricing/ */
const s3Cost = 'about US$ 0.02 per GB each month';

const manual = ['see docs/change.md#retained-resources'];

/** Lists what remains in these Regions after the stacks are deleted, apart from clusters. Throws `UsageError`. */
export const readLeftovers = async (
  session: Session,
  { regions, stacks }: { readonly regions: readonly Region[]; readonly stacks: readonly ExistingStack[] },
): Promise<readonly Leftover[]> => {
  const leftovers = await Promise.all([
    ...regions.map((region) => readBuckets(session, region)),
    ...stacks.map((stack) => readJournals(session, stack)),
    ...regions.map((region) => readBootstrapStack(session, region)),
  ]);
  const published = {
    resource: 'the published parameters and DNS records, and the failover:* keys',
    cost: 'free',
    removal: manual,
  };
  const members = regions.filter((region) => session.config.regions.includes(region));
  // Only a stack knows its journal's name, and an interrupted command may have deleted the stack.
  const earlierJournals = members
    .filter((region) => !stacks.some(({ isMember, target }) => isMember && target.region === region))
    .map((region) => ({
      resource: `any journal of a deleted stack in ${region}`,
      cost: 'DynamoDB storage',
      removal: manual,
    }));
  return [...leftovers.flat(), ...earlierJournals, ...(members.length > 0 ? [published] : [])];
};

const readBuckets = async (session: Session, region: Region): Promise<readonly Leftover[]> => {
  const { backupBucket, copyBucket, flagBucket, codeBucket } = deploymentNames(session.config);
  const target = session.target(region);
  const backups = { contents: 'the backups', cost: s3Cost, removal: manual };
  const removeCode = `aws${session.awsFlags} s3 rb --force --region ${region} s3://${codeBucket(region)}`;
  const buckets = Object.entries({
    [backupBucket(region)]: backups,
    [copyBucket(region)]: backups,
    [flagBucket(region)]: { contents: 'the health checks, and their flags', cost: 'billed monthly', removal: manual },
    [codeBucket(region)]: { contents: 'the code', cost: s3Cost, removal: [removeCode] },
  });
  const found = await Promise.all(
    buckets.map(async ([bucket, { contents, ...rest }]) =>
      (await deployOrExplain(target, () => hasBucket(session, { target, bucket })))
        ? { resource: `${contents} in ${bucket}`, ...rest }
        : [],
    ),
  );
  return found.flat();
};

const readJournals = async (session: Session, stack: ExistingStack): Promise<readonly Leftover[]> => {
  const { deployed, isMember, target } = stack;
  if (!deployed || !isMember) return [];
  const formatCommand = (action: string, table: string): string =>
    `aws${session.awsFlags} dynamodb ${action} --region ${target.region} --table-name ${table}`;
  return [...(await readPhysicalIds(session, stack))]
    .filter(([id]) => deployed.template.Resources[id]?.Type === 'AWS::DynamoDB::Table')
    .map(([, table]) => ({
      resource: `the journal in ${target.region}`,
      cost: 'DynamoDB storage',
      removal: [
        `${formatCommand('update-table', table)} --no-deletion-protection-enabled`,
        formatCommand('delete-table', table),
      ],
    }));
};

const readBootstrapStack = async (session: Session, region: Region): Promise<readonly Leftover[]> => {
  const name = deploymentNames(session.config).bootstrapStack(region);
  if (!(await hasStack(session, { target: session.target(region), name }))) return [];
  return [
    {
      resource: `the stack ${name}`,
      cost: 'US$ 0.40 per secret and from US$ 1 per KMS key each month',
      removal: ['see docs/bootstrap.md#remove'],
    },
  ];
};
