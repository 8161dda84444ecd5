import { parseJson } from '../../../functions/contract/parse-json.ts';
import { whyFailed } from '../../../report/failure.ts';
import { isByFunction } from '../../checkers/reading/agreement.ts';
import { isNamed } from '../../faults.ts';
import type { Entry } from '../../history.ts';
import { type Check, unless } from '../observation.ts';

const effects = (entries: readonly Entry[], name: string): Entry[] =>
  entries.filter((entry) => entry.kind === 'effect' && entry.name === name);

export const promotedForCause: Check = {
  name: 'promoted-for-cause',
  title: () => 'nothing was promoted before the outage',
  violations: ({ entries, milestones: { began } }) => {
    if (began === undefined) return ['no Region was cut off'];
    return effects(entries, 'elasticache:promotion-accepted')
      .filter(({ at }) => at < began)
      .map(({ at }) => `a promotion was accepted ${began - at} ms before the outage`);
  },
};

export const promotedOnce: Check = {
  name: 'promoted-once',
  title: () => 'exactly one promotion was requested, and it took effect',
  violations: ({ entries }) => {
    const accepted = effects(entries, 'elasticache:promotion-accepted').length;
    const promoted = effects(entries, 'elasticache:promoted').length;
    return [
      ...unless(accepted === 1, `${accepted} promotions were accepted`),
      ...unless(promoted === 1, `${promoted} promotions took effect`),
    ];
  },
};

export const promotedHeir: Check = {
  name: 'promoted-heir',
  title: ({ scene }) => `${scene.standby} was promoted`,
  violations: ({ entries, scene }) =>
    effects(entries, 'elasticache:promoted')
      .filter(({ region }) => region !== scene.standby)
      .map(({ region }) => `${region} was promoted`),
};

export const executionsEnded: Check = {
  name: 'executions-ended',
  title: () => 'every run ended, and none failed',
  violations: ({ entries }) => {
    const all = entries.filter(({ kind }) => kind === 'execution');
    const started = all.filter(({ name }) => name === 'RUNNING');
    const ended = all.filter(({ name }) => name !== 'RUNNING');
    return [
      ...unless(started.length > 0, 'no run was started'),
      ...started
        .filter(({ detail }) => !ended.some((end) => end.detail?.execution === detail?.execution))
        .map(({ detail }) => `${detail?.execution} is still running`),
      ...ended
        .filter(({ name }) => name !== 'SUCCEEDED')
        .map(({ name, detail }) => `${detail?.execution} ended as ${name}: ${detail?.error}`),
    ];
  },
};

export const functionsHealthy: Check = {
  name: 'functions-healthy',
  title: ({ scene }) =>
    `no function failed outside ${scene.home}${scene.losesRoute53 ? ', except the one that needs Route 53' : ''}`,
  violations: ({ entries, scene }) =>
    entries
      .filter(({ kind, region, detail }) => kind === 'function' && region !== scene.home && detail?.functionError)
      .filter(({ name }) => !(scene.losesRoute53 && isNamed(name, 'UpdateDns')))
      .map(({ region, name, detail }) => `${name} in ${region}: ${whyItFailed(String(detail?.error))}`),
};

/** The history stores a function's error as the JSON that Lambda returns. */
const whyItFailed = (answer: string): string => {
  const { errorType } = Object(parseJson(answer));
  return typeof errorType === 'string' ? whyFailed({ Error: errorType, Cause: answer }) : answer;
};

export const peopleWereTold: Check = {
  name: 'people-were-told',
  title: ({ scene }) => `${scene.standby} sent pages before and after the failover, and when ${scene.home} recovered`,
  violations: ({ entries, scene, milestones }) => {
    const { began = Number.POSITIVE_INFINITY, verified, toldFollowing } = milestones;
    const pages = entries
      .filter(({ kind, region, at }) => kind === 'page' && region === scene.standby && at >= began)
      .filter(isByFunction);
    const after = pages.filter(({ at }) => verified !== undefined && at >= verified);
    return [
      ...unless(pages.length > after.length, 'no page was sent before the failover completed'),
      ...unless(
        after.some(({ at }) => at !== toldFollowing),
        'no page was sent after the failover',
      ),
      ...unless(toldFollowing !== undefined, `no page reported that ${scene.home} had rejoined`),
    ];
  },
};
