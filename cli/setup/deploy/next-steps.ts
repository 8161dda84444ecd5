import { GetTopicAttributesCommand, SNSClient } from '@aws-sdk/client-sns';
import { getRegionPartition } from '../../../functions/contract/aws-regions.ts';
import { deploymentNames } from '../../../functions/contract/deployment.ts';
import { hasDatastores } from '../../../functions/contract/protected-caches.ts';
import type { Region } from '../../../functions/contract/region.ts';
import { valueOrUndefined } from '../../../functions/shared/call-result.ts';
import { callWithTimeout } from '../../aws/connect-to-aws.ts';
import type { Session } from '../../aws/session.ts';
import { gdf } from '../../output/programs.ts';
import { type Line, warning } from '../../output/text.ts';
import { readGroupWarnings } from '../account/group-pairs.ts';
import { describeReadFailures } from '../account/read-failures.ts';
import { readRegionInventory } from '../account/read-inventory.ts';
import { checkConcurrency } from '../checklist/check/concurrency.ts';
import { formatMissingRules } from '../firewall/rule-text.ts';
import type { MissingRule } from '../firewall/security-rules.ts';
import type { CheckResult } from './check-deployment.ts';

/** Warns about what the checks of a deployment do not show. Read-only, and never rejects. */
export const readDeploymentWarnings = async (session: Session): Promise<readonly string[]> =>
  (await Promise.all([readAccountWarnings(session), readTopicWarnings(session)])).flat();

/** The warnings that do not depend on the stacks, which a dry run can give too. Read-only, and never rejects. */
export const readAccountWarnings = async (session: Session): Promise<readonly string[]> =>
  (await Promise.all([readDifferences(session), readQuotaWarnings(session)])).flat();

const readDifferences = async (session: Session): Promise<readonly string[]> => {
  const { config, flags, target } = session;
  const results = await Promise.all(config.regions.map((region) => readRegionInventory(session, region)));
  const inventories = results.flatMap(({ inventory }) => inventory ?? []);
  const { differences, actions, readFailures } = await readGroupWarnings(session, inventories);
  const remedy = `For the commands that correct this: ${gdf} checklist --check${flags}`;
  return [...describeReadFailures(readFailures, target('')), ...differences, ...(actions.length > 0 ? [remedy] : [])];
};

/** Omits a quota that cannot be read, because deploying does not require that permission. */
const readQuotaWarnings = async (session: Session): Promise<readonly string[]> =>
  (await checkConcurrency(session)).flatMap(({ state, subject, detail }) =>
    state === 'missing' ? `${subject}: ${detail}.` : [],
  );

/** Warns about Regions whose pages do not reach everyone yet. Omits a topic that cannot be read. */
const readTopicWarnings = async (session: Session): Promise<readonly string[]> => {
  const { regions, pager } = session.config;
  const { topic, pagerTopic } = deploymentNames(session.config);
  const readAll = (name: string) => Promise.all(regions.map((region) => readTopic(session, { region, name })));
  const [plain, pagers] = await Promise.all([readAll(topic), pager ? readAll(pagerTopic) : undefined]);
  const formatRegions = (topics: typeof plain): string => topics.map(({ region }) => region).join(' and ');
  const unconfirmed = plain.filter(({ pending }) => pending > 0);
  const empty =
    pagers?.filter(({ confirmed }) => confirmed === 0) ??
    plain.filter(({ confirmed, pending }) => confirmed + pending === 0);
  return [
    ...(unconfirmed.length > 0
      ? [`Confirm the subscription emails from ${formatRegions(unconfirmed)}. An unconfirmed address gets no pages.`]
      : []),
    ...(empty.length > 0
      ? [
          `The topic ${pager ? pagerTopic : topic} has no subscriber in ${formatRegions(empty)}: see docs/deploy.md#subscribe-to-pages`,
        ]
      : []),
  ];
};

/** The counts are NaN if they are unknown. */
const readTopic = async (session: Session, { region, name }: { readonly region: Region; readonly name: string }) => {
  const TopicArn = `arn:${getRegionPartition(region) ?? 'aws'}:sns:${region}:${session.config.account}:${name}`;
  const read = () => session.connect(SNSClient, region).send(new GetTopicAttributesCommand({ TopicArn }));
  const attributes = valueOrUndefined(await callWithTimeout(session, region, read))?.Attributes;
  return {
    region,
    confirmed: Number(attributes?.SubscriptionsConfirmed),
    pending: Number(attributes?.SubscriptionsPending),
  };
};

interface Outcome {
  /** Empty if the checks were skipped. */
  readonly checks: readonly CheckResult[];
  readonly missingRules: readonly MissingRule[];
  readonly warnings: readonly string[];
}

/** Says what is still missing after a deployment, and what to run next. Pure. */
export const formatNextSteps = (session: Session, { checks, missingRules, warnings }: Outcome): readonly Line[] => {
  const { config, flags, awsFlags } = session;
  const missing = [...warnings.map(warning), ...formatMissingRules(missingRules, awsFlags)];
  const hasBackups = Object.keys(config.backups ?? {}).length > 0;
  if (checks.length === 0)
    return [
      ...missing,
      `Nothing was tested. To deploy any remaining changes and run the checks: ${gdf} deploy${flags}`,
    ];
  const failure = checks.find(({ passed }) => !passed);
  if (failure || missingRules.length > 0)
    return [
      ...missing,
      `The stacks stay deployed${hasBackups ? ', and backups run on schedule' : ''}.`,
      ...(failure && missingRules.length === 0 ? [`For details: ${gdf} status ${failure.name}${flags}`] : []),
      `To check again: ${gdf} deploy${flags}`,
    ];
  const hasUnlisted = Object.values({ ...config.datastores, ...config.backups }).some(
    ({ ecsServices }) => !ecsServices,
  );
  return [
    ...missing,
    ...(hasUnlisted ? [`No application follows a cutover until you connect it: ${gdf} checklist${flags}`] : []),
    ...(hasDatastores(config) ? [`Next, check that a failover would work: ${gdf} ready${flags}`] : []),
    ...(hasBackups ? [`Next, test the restores: ${gdf} restore --all --test${flags}`] : []),
  ];
};
