import { deploymentNames } from '../../../functions/contract/deployment.ts';
import { hasDatastores, listConfiguredCaches } from '../../../functions/contract/protected-caches.ts';
import type { Session } from '../../aws/session.ts';
import { listJournalCommands } from '../deploy/abandoned-journal.ts';
import { hasBucket } from '../stacks/code-bucket.ts';
import { deployOrExplain } from '../stacks/explain.ts';
import type { RemovableStack } from './read-bootstrap.ts';
import { type ExistingStack, listPhysicalIds } from './read-stacks.ts';
import type { Removal } from './script.ts';

/** A resource that outlives the stacks. */
export interface Leftover {
  readonly resource: string;
  readonly cost: string;
  /** The commands that delete it, or the section of the manual if that takes more than a command or two. */
  readonly removal: readonly string[];
  /** The command line with which the script deletes it, unless it is still in use. */
  readonly script?: string;
}

/** https://aws.amazon.com/s3/pricing/ */
const s3Cost = 'about US$ 0.02 per GB each month';

const manual = ['see docs/remove.md#what-you-delete-yourself'];

/** Lists what remains after the stacks are deleted, apart from clusters. Throws `UsageError`. */
export const readLeftovers = async (
  session: Session,
  { removal, stacks }: { readonly removal: Removal; readonly stacks: readonly ExistingStack[] },
): Promise<readonly Leftover[]> => {
  const { config, regions, bootstrapStacks, file } = removal;
  const script = `sh ${file}`;
  const members = regions.filter((region) => config.regions.includes(region));
  const journals = await Promise.all(members.map((region) => readJournals(session, { region, stacks, script })));
  const buckets = await Promise.all(regions.map((region) => readBuckets(session, { region, script })));
  return [
    ...journals.flat(),
    ...buckets.flat(),
    ...bootstrapStacks.flatMap((stack) => listBootstrapLeftovers(stack, script)),
    ...listUserGroups(removal),
    ...(members.length > 0 ? listPublished(removal, script) : []),
  ];
};

const readBuckets = async (
  session: Session,
  { region, script }: { readonly region: string; readonly script: string },
): Promise<readonly Leftover[]> => {
  const { backupBucket, copyBucket, flagBucket, codeBucket } = deploymentNames(session.config);
  const target = session.target(region);
  const backups = { contents: 'the backups', cost: s3Cost, ...inScript(`${script} --delete-backups`) };
  const removeCode = `aws${session.awsFlags} s3 rb --force --region ${region} s3://${codeBucket(region)}`;
  const buckets = Object.entries({
    [backupBucket(region)]: backups,
    [copyBucket(region)]: backups,
    [flagBucket(region)]: {
      contents: 'the health checks, and their flags',
      cost: 'billed monthly',
      ...inScript(script),
    },
    [codeBucket(region)]: { contents: 'the code', cost: s3Cost, removal: [removeCode], script },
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

const readJournals = async (
  session: Session,
  {
    region,
    stacks,
    script,
  }: { readonly region: string; readonly stacks: readonly ExistingStack[]; readonly script: string },
): Promise<readonly Leftover[]> => {
  const cost = 'DynamoDB storage';
  const stack = stacks.find(({ isMember, target }) => isMember && target.region === region);
  // Only a stack knows its journal's name. The script searches for it.
  if (!stack) return [{ resource: `any journal of a deleted stack in ${region}`, cost, ...inScript(script) }];
  return (await listPhysicalIds(session, { stack, type: 'AWS::DynamoDB::Table' })).map((table) => ({
    resource: `the journal in ${region}`,
    cost,
    removal: listJournalCommands(session, { region, table }),
    script,
  }));
};

const listBootstrapLeftovers = ({ name, region, resources }: RemovableStack, script: string): readonly Leftover[] => {
  const hasSecret = resources.some(({ type }) => type === 'AWS::SecretsManager::Secret');
  const keys = resources.filter(({ type }) => type === 'AWS::KMS::Key');
  return [
    {
      resource: `the stack ${name}`,
      cost: hasSecret ? 'US$ 0.40 per secret each month' : 'free',
      ...inScript(script),
    },
    ...keys.map(({ id }) => ({
      resource: `the KMS key ${id} in ${region}`,
      cost: 'from US$ 1 each month',
      removal: manual,
    })),
  ];
};

/** The user created these, with the passwords of the originals. */
const listUserGroups = ({ config: { backups = {} }, regions }: Removal): readonly Leftover[] => {
  const groups = Object.values(backups).flatMap(({ home, restore }) =>
    regions
      .filter((region) => region !== home)
      .flatMap((region) => restore[region]?.userGroups?.map((group) => `${group} in ${region}`) ?? []),
  );
  return [...new Set(groups)].map((group) => ({
    resource: `your user group ${group}, and its users`,
    cost: 'free',
    removal: manual,
  }));
};

/** Lists what the functions wrote. Only a datastore has keys that never expire. */
const listPublished = ({ deployedConfigs }: Removal, script: string): readonly Leftover[] => {
  const hasRecords = deployedConfigs.flatMap(listConfiguredCaches).some(([, { dns }]) => dns !== 'none');
  const hasKeys = deployedConfigs.some(hasDatastores);
  return [
    { resource: 'the published parameters', cost: 'free', ...inScript(script) },
    ...(hasRecords ? [{ resource: 'the DNS records', cost: 'free', removal: manual }] : []),
    ...(hasKeys ? [{ resource: 'the failover:* keys', cost: 'free', removal: manual }] : []),
  ];
};

const inScript = (script: string): Pick<Leftover, 'removal' | 'script'> => ({ removal: [script], script });
