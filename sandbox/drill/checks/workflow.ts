import { parseJson } from '../../../functions/contract/parse-json.ts';
import { describeRunError } from '../../../report/failure.ts';
import { isFunctionPage } from '../../checkers/reading/consistency.ts';
import { matchesHandlerName } from '../../faults.ts';
import type { Entry } from '../../history.ts';
import { type Check, violationUnless } from '../observation.ts';

const filterEffects = (entries: readonly Entry[], name: string): Entry[] =>
  entries.filter((entry) => entry.kind === 'effect' && entry.name === name);

export const noEarlyPromotion: Check = {
  name: 'promoted-for-cause',
  title: () => 'nothing was promoted before the outage',
  violations: ({ entries, milestones: { began: startedAt } }) => {
    if (startedAt === undefined) return ['no Region was cut off'];
    return filterEffects(entries, 'elasticache:promotion-accepted')
      .filter(({ at }) => at < startedAt)
      .map(({ at }) => `a promotion was accepted ${startedAt - at} ms before the outage`);
  },
};

export const promotedOnce: Check = {
  name: 'promoted-once',
  title: () => 'exactly one promotion was requested, and it took effect',
  violations: ({ entries }) => {
    const acceptedCount = filterEffects(entries, 'elasticache:promotion-accepted').length;
    const promotedCount = filterEffects(entries, 'elasticache:promoted').length;
    return [
      ...violationUnless(acceptedCount === 1, `${acceptedCount} promotions were accepted`),
      ...violationUnless(promotedCount === 1, `${promotedCount} promotions took effect`),
    ];
  },
};

export const standbyPromoted: Check = {
  name: 'promoted-heir',
  title: ({ scenario }) => `${scenario.standby} was promoted`,
  violations: ({ entries, scenario }) =>
    filterEffects(entries, 'elasticache:promoted')
      .filter(({ region }) => region !== scenario.standby)
      .map(({ region }) => `${region} was promoted`),
};

export const executionsEnded: Check = {
  name: 'executions-ended',
  title: () => 'every run ended, and none failed',
  violations: ({ entries }) => {
    const executionEntries = entries.filter(({ kind }) => kind === 'execution');
    const startEntries = executionEntries.filter(({ name }) => name === 'RUNNING');
    const endEntries = executionEntries.filter(({ name }) => name !== 'RUNNING');
    return [
      ...violationUnless(startEntries.length > 0, 'no run was started'),
      ...startEntries
        .filter(({ detail }) => !endEntries.some((end) => end.detail?.execution === detail?.execution))
        .map(({ detail }) => `${detail?.execution} is still running`),
      ...endEntries
        .filter(({ name }) => name !== 'SUCCEEDED')
        .map(({ name, detail }) => `${detail?.execution} ended as ${name}: ${detail?.error}`),
    ];
  },
};

export const functionsHealthy: Check = {
  name: 'functions-healthy',
  title: ({ scenario }) =>
    `no function failed outside ${scenario.home}${scenario.losesRoute53 ? ', except the one that needs Route 53' : ''}`,
  violations: ({ entries, scenario }) =>
    entries
      .filter(({ kind, region, detail }) => kind === 'function' && region !== scenario.home && detail?.functionError)
      .filter(({ name }) => !(scenario.losesRoute53 && matchesHandlerName(name, 'UpdateDns')))
      .map(({ region, name, detail }) => `${name} in ${region}: ${describeFunctionError(String(detail?.error))}`),
};

/** The history stores a function's error as the JSON that Lambda returns. */
const describeFunctionError = (payload: string): string => {
  const { errorType } = Object(parseJson(payload));
  return typeof errorType === 'string' ? describeRunError({ Error: errorType, Cause: payload }) : payload;
};

export const failoverWasPaged: Check = {
  name: 'people-were-told',
  title: ({ scenario }) =>
    `${scenario.standby} sent pages before and after the failover, and when ${scenario.home} recovered`,
  violations: ({ entries, scenario, milestones }) => {
    const { began: startedAt = Number.POSITIVE_INFINITY, verified: verifiedAt, rejoinNotified } = milestones;
    const pages = entries
      .filter(({ kind, region, at }) => kind === 'page' && region === scenario.standby && at >= startedAt)
      .filter(isFunctionPage);
    const laterPages = pages.filter(({ at }) => verifiedAt !== undefined && at >= verifiedAt);
    return [
      ...violationUnless(pages.length > laterPages.length, 'no page was sent before the failover completed'),
      ...violationUnless(
        laterPages.some(({ at }) => at !== rejoinNotified),
        'no page was sent after the failover',
      ),
      ...violationUnless(rejoinNotified !== undefined, `no page reported that ${scenario.home} had rejoined`),
    ];
  },
};
