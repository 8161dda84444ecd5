import { getGameDayTarget, rehearsalKeys } from '../../contract/game-day-setup.ts';
import { isPromotion } from '../../contract/journal.ts';
import { attemptOrUnknown, valueIfAnswered } from '../../shared/call-result.ts';
import { dayMs, formatDateTime, formatDuration } from '../../shared/time.ts';
import { describeSwitch, getEffectiveAutomation, mayAct, parseSwitch } from '../../state/automation-switch.ts';
import type { ReadinessCheck } from './check.ts';
import { finding, isStandby } from './check.ts';

/**
 * All member Regions must run the same configuration and version. An unresponsive Region is ignored. A Region without a
 * stack cannot send pages, so the primary also checks for a missing stack.
 */
export const checkDeployments: ReadinessCheck = async ({ functions }, input) => {
  const { settings, observation } = input;
  const local = settings.deployment;
  if (local === undefined) return [];
  const others = Object.keys(observation.datastore.replicationGroups).filter((region) => region !== observation.here);
  const findings = others.map(async (region) => {
    const remote = await attemptOrUnknown(() => functions.getDeploymentId(region));
    if (remote.outcome !== 'answered') {
      const detail = `nothing is deployed in ${region}, so it cannot take over and its clients will not follow a failover`;
      return remote.code === 'ResourceNotFoundException' ? finding('DeploymentsDiffer', detail) : [];
    }
    if (remote.value === local || !isStandby(input)) return [];
    return finding(
      'DeploymentsDiffer',
      `${region} runs ${describeDeploymentDifference(remote.value, local)} from ${observation.here}`,
    );
  });
  return (await Promise.all(findings)).flat();
};

/**
 * A standby cannot report that its functions are not running or that its pages are not delivered, so the primary does.
 */
export const checkStandbys: ReadinessCheck = async ({ functions }, input) => {
  const { here, name, groups } = input.observation;
  if (isStandby(input)) return [];
  const others = [...groups].flatMap(([region, { outcome }]) => (region !== here && outcome !== 'dark' ? region : []));
  const findings = others.map(async (region) => {
    const remote = await attemptOrUnknown(() => functions.listFailoverBlockers(region, name));
    if (remote.outcome === 'answered')
      return remote.value.flatMap(({ reason, detail }) =>
        reason === 'NobodyIsPaged' || reason === 'StandbySilent' ? finding('StandbySilent', detail) : [],
      );
    // This case is reported as `DeploymentsDiffer`.
    if (remote.code === 'ResourceNotFoundException') return [];
    return finding('StandbySilent', `Reconcile in ${region} is not responding: ${remote.detail}`);
  });
  return (await Promise.all(findings)).flat();
};

/** The format is `<configuration>/<code>`. See `deploymentFingerprint` in `infra/`. */
const describeDeploymentDifference = (remote: string | undefined, local: string): string => {
  const [configuration, code] = (remote ?? '').split('/');
  const [ownConfiguration, ownCode] = local.split('/');
  if (configuration === ownConfiguration) return 'a different version';
  return code === ownCode ? 'a different configuration' : 'a different version or configuration';
};

/**
 * A standard account has a quota of 1,000 concurrent executions, 100 of which cannot be reserved. Only new accounts
 * have less. https://docs.aws.amazon.com/lambda/latest/dg/configuration-concurrency.html
 */
const minConcurrency = 100;

/**
 * All functions in the account share this quota. During an outage, application functions could leave no concurrency for
 * a failover.
 */
export const checkConcurrency: ReadinessCheck = async ({ functions }, { observation: { here } }) => {
  // A quota that cannot be read must not hide the other findings.
  const count = valueIfAnswered(await attemptOrUnknown(() => functions.concurrency()));
  if (count === undefined || count >= minConcurrency) return [];
  return finding(
    'LittleConcurrency',
    `this account can run only ${count} concurrent Lambda executions in ${here}, including the ones that a failover needs`,
  );
};

/**
 * Finds an automation switch that has been off for more than a day. A switch with an end time is treated as
 * intentional.
 */
export const checkSwitch: ReadinessCheck = async ({ parameters }, { observation }) => {
  const { here, name, datastore, readAt } = observation;
  const configured = datastore.policy.automation;
  const read = await parameters.readSwitch(here, name);
  const inForce = getEffectiveAutomation(configured, { read, now: new Date(readAt) });
  const parameter = valueIfAnswered(read);
  const changedAt = parameter?.changedAt?.getTime() ?? readAt;
  const isForgotten =
    mayAct(configured) &&
    !mayAct(inForce.automation) &&
    inForce.automation !== 'unreadable' &&
    readAt - changedAt > dayMs;
  const setting = parseSwitch(parameter?.value.trim() ?? '');
  if (!isForgotten || typeof setting === 'string' || setting.until !== undefined) return [];
  return finding(
    'SwitchForgotten',
    `unchanged since ${formatDateTime(changedAt)}, the automation switch is ${describeSwitch(inForce)}`,
  );
};

/**
 * Reports a primary that has been outside its home Region for more than a day. The delay allows time for a failback.
 */
export const checkHome: ReadinessCheck = async (_, input) => {
  const { here, readAt, datastore, incident } = input.observation;
  const home = datastore.gameDays?.home;
  if (home === undefined || home === here || isStandby(input)) return [];
  const { publishedAt } = incident.intent ?? {};
  if (publishedAt === undefined || readAt - Date.parse(publishedAt) < dayMs) return [];
  return finding('AwayFromHome', `the primary is ${here}, but its home Region is ${home}`);
};

/**
 * Only a real call proves that IAM allows the orchestrator's role to promote. AWS documents the permission, but a
 * service control policy or an undocumented check would otherwise first appear during an outage. A switchover uses the
 * same permission and does not lose data.
 */
export const checkPromotionTried: ReadinessCheck = async ({ journal }, input) => {
  const { here, name, incident } = input.observation;
  const { intent } = incident;
  if (!isStandby(input) || (intent && isPromotion(intent) && intent.verifiedAt)) return [];
  if ((await journal.readNote(name, rehearsalKeys.promotion)) !== undefined) return [];
  return finding(
    'PromotionUntried',
    `the journal in ${here} has no record of a promotion, so the permission to promote is untested`,
  );
};

/**
 * A failover that has not been rehearsed for this long may not work. The journal also keeps its records for 90 days.
 */
const overdueMs = 90 * dayMs;

/** Only the Region that runs game days has their results. */
export const checkRehearsals: ReadinessCheck = async ({ journal }, { observation }) => {
  const { here, name, datastore, readAt } = observation;
  if (getGameDayTarget(datastore) !== here) return [];
  const [gameDay, alarm] = await Promise.all([
    journal.readNote(name, rehearsalKeys.gameDay),
    journal.readNote(name, rehearsalKeys.alarm),
  ]);
  const isOld = (at: string | undefined): boolean => at === undefined || readAt - Date.parse(at) > overdueMs;
  const missing = [...(isOld(gameDay) ? ['no game day passed'] : []), ...(isOld(alarm) ? ['no alarm was tested'] : [])];
  return missing.length === 0
    ? []
    : finding('RehearsalOverdue', `in the last ${formatDuration(overdueMs)}, ${missing.join(' and ')}`);
};
