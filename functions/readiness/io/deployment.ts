import { getGameDayTarget, rehearsalKeys } from '../../contract/game-day-setup.ts';
import { isPromotion } from '../../contract/journal.ts';
import { attemptOrUnknown, valueOrUndefined } from '../../shared/call-result.ts';
import { dayMs, formatDateTime, formatDuration } from '../../shared/time.ts';
import { describeSwitch, getEffectiveAutomation, mayAct, parseSwitch } from '../../state/automation-switch.ts';
import { describeLowConcurrency } from '../concurrency.ts';
import type { ReadinessCheck } from './check.ts';
import { isStandby, toFindings } from './check.ts';

/**
 * All member Regions must run the same configuration and version. An unresponsive Region is ignored. A Region without a
 * stack cannot send pages, so the primary also checks for a missing stack.
 */
export const checkDeployments: ReadinessCheck = async ({ functions }, input) => {
  const { settings, observation } = input;
  const localDeployment = settings.deployment;
  if (localDeployment === undefined) return [];
  const otherRegions = Object.keys(observation.datastore.replicationGroups).filter(
    (region) => region !== observation.localRegion,
  );
  const findings = otherRegions.map(async (region) => {
    const remoteResult = await attemptOrUnknown(() => functions.getDeploymentId(region));
    if (remoteResult.outcome !== 'answered') {
      const detail = `nothing is deployed in ${region}, so it cannot take over and its clients will not follow a failover`;
      return remoteResult.code === 'ResourceNotFoundException' ? toFindings('DeploymentsDiffer', detail) : [];
    }
    if (remoteResult.value === localDeployment || !isStandby(input)) return [];
    return toFindings(
      'DeploymentsDiffer',
      `${region} runs ${describeDeploymentDifference(remoteResult.value, localDeployment)} from ${observation.localRegion}`,
    );
  });
  return (await Promise.all(findings)).flat();
};

/**
 * A standby cannot report that its functions are not running or that its pages are not delivered, so the primary does.
 */
export const checkStandbys: ReadinessCheck = async ({ functions }, input) => {
  const { localRegion, name, groups } = input.observation;
  if (isStandby(input)) return [];
  const otherRegions = [...groups].flatMap(([region, { outcome }]) =>
    region !== localRegion && outcome !== 'dark' ? region : [],
  );
  const findings = otherRegions.map(async (region) => {
    const remoteResult = await attemptOrUnknown(() => functions.listFailoverBlockers(region, name));
    if (remoteResult.outcome === 'answered')
      return remoteResult.value.flatMap(({ reason, detail }) =>
        reason === 'NobodyIsPaged' || reason === 'StandbySilent' ? toFindings('StandbySilent', detail) : [],
      );
    // This case is reported as `DeploymentsDiffer`.
    if (remoteResult.code === 'ResourceNotFoundException') return [];
    return toFindings('StandbySilent', `Reconcile in ${region} is not responding: ${remoteResult.detail}`);
  });
  return (await Promise.all(findings)).flat();
};

/** The format is `<configuration>/<code>`. See `getDeploymentFingerprint` in `infra/`. */
const describeDeploymentDifference = (remoteDeployment: string, localDeployment: string): string => {
  const [configuration, code] = remoteDeployment.split('/');
  const [localConfiguration, localCode] = localDeployment.split('/');
  if (configuration === localConfiguration) return 'a different version';
  return code === localCode ? 'a different configuration' : 'a different version or configuration';
};

/** Reports a Lambda quota that may be too small for a failover. */
export const checkConcurrency: ReadinessCheck = async ({ functions }, { observation: { localRegion } }) => {
  // A quota that cannot be read must not hide the other findings.
  const count = valueOrUndefined(await attemptOrUnknown(() => functions.concurrency()));
  const detail = describeLowConcurrency(count, { region: localRegion, purpose: 'a failover' });
  return detail === undefined ? [] : toFindings('LittleConcurrency', detail);
};

/**
 * Finds an automation switch that has been off for more than a day. A switch with an end time is treated as
 * intentional.
 */
export const checkSwitch: ReadinessCheck = async ({ parameters }, { observation }) => {
  const { localRegion, name, datastore, readAt } = observation;
  const configuredMode = datastore.policy.automation;
  const read = await parameters.readSwitch(localRegion, name);
  const effectiveAutomation = getEffectiveAutomation(configuredMode, { read, now: new Date(readAt) });
  const parameter = valueOrUndefined(read);
  const changedAt = parameter?.changedAt?.getTime() ?? readAt;
  const isLeftOff =
    mayAct(configuredMode) &&
    !mayAct(effectiveAutomation.automation) &&
    effectiveAutomation.automation !== 'unreadable' &&
    readAt - changedAt > dayMs;
  const setting = parseSwitch(parameter?.value.trim() ?? '');
  if (!isLeftOff || typeof setting === 'string' || setting.until !== undefined) return [];
  return toFindings(
    'SwitchForgotten',
    `unchanged since ${formatDateTime(changedAt)}, the automation switch is ${describeSwitch(effectiveAutomation)}`,
  );
};

/**
 * Reports a primary that has been outside its home Region for more than a day. The delay allows time for a failback.
 */
export const checkHome: ReadinessCheck = async (_, input) => {
  const { localRegion, readAt, datastore, incident } = input.observation;
  const home = datastore.gameDays?.home;
  if (home === undefined || home === localRegion || isStandby(input)) return [];
  const { publishedAt } = incident.intent ?? {};
  if (publishedAt === undefined || readAt - Date.parse(publishedAt) < dayMs) return [];
  return toFindings('AwayFromHome', `the primary is ${localRegion}, but its home Region is ${home}`);
};

/**
 * Only a real call proves that IAM allows the orchestrator's role to promote. AWS documents the permission, but a
 * service control policy or an undocumented check would otherwise first appear during an outage. A switchover uses the
 * same permission and does not lose data.
 */
export const checkPromotionTried: ReadinessCheck = async ({ journal }, input) => {
  const { localRegion, name, incident } = input.observation;
  const { intent } = incident;
  if (!isStandby(input) || (intent && isPromotion(intent) && intent.verifiedAt)) return [];
  if ((await journal.readNote(name, rehearsalKeys.promotion)) !== undefined) return [];
  return toFindings(
    'PromotionUntried',
    `the journal in ${localRegion} has no record of a promotion, so the permission to promote is untested`,
  );
};

/**
 * A failover that has not been rehearsed for this long may not work. The journal also keeps its records for 90 days.
 */
const overdueMs = 90 * dayMs;

/** Only the Region that runs game days has their results. */
export const checkRehearsals: ReadinessCheck = async ({ journal }, { observation }) => {
  const { localRegion, name, datastore, readAt } = observation;
  if (getGameDayTarget(datastore) !== localRegion) return [];
  const [gameDay, alarm] = await Promise.all([
    journal.readNote(name, rehearsalKeys.gameDay),
    journal.readNote(name, rehearsalKeys.alarm),
  ]);
  const isOverdue = (at: string | undefined): boolean => at === undefined || readAt - Date.parse(at) > overdueMs;
  const overdueItems = [
    ...(isOverdue(gameDay) ? ['no game day passed'] : []),
    ...(isOverdue(alarm) ? ['no alarm was tested'] : []),
  ];
  return overdueItems.length === 0
    ? []
    : toFindings('RehearsalOverdue', `in the last ${formatDuration(overdueMs)}, ${overdueItems.join(' and ')}`);
};
