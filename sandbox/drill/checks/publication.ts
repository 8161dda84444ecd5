import type { Epoch } from '../../../functions/contract/epoch.ts';
import type { Entry } from '../../history.ts';
import { type Check, violationUnless } from '../observation.ts';
import type { DrillScenario } from '../select-scenario.ts';

/** Formats an epoch as it appears in the TXT record. */
const formatEpoch = ({ counter, region }: Epoch): string => `${counter} ${region}`;

export const parametersMatch: Check = {
  name: 'parameters-agree',
  title: ({ scenario }) =>
    `the parameters in ${scenario.members.join(' and ')} point to ${scenario.standby}, with the same epoch`,
  violations: ({ published, scenario }) => {
    const reference = published[scenario.standby];
    return scenario.members.flatMap((region) => {
      const record = published[region];
      if (!record) return [`${region} has no valid parameter`];
      return [
        ...violationUnless(
          record.primaryRegion === scenario.standby,
          `the parameter in ${region} points to ${record.primaryRegion}`,
        ),
        ...violationUnless(
          !reference || formatEpoch(record.epoch) === formatEpoch(reference.epoch),
          `${region} has epoch ${formatEpoch(record.epoch)}, but ${scenario.standby} has ${reference ? formatEpoch(reference.epoch) : 'none'}`,
        ),
      ];
    });
  },
};

export const dnsRecordMatches: Check = {
  name: 'record-agrees',
  title: ({ scenario }) => `${scenario.record} points to ${scenario.standby}, with the same epoch as the parameter`,
  violations: ({ record, published, scenario }) => {
    const expectedEndpoint = published[scenario.standby];
    if (!expectedEndpoint) return [`${scenario.standby} has no valid parameter to compare with`];
    const endpoint = expectedEndpoint.configuration ?? expectedEndpoint.primary;
    const epoch = formatEpoch(expectedEndpoint.epoch);
    return [
      ...violationUnless(
        record.target === endpoint,
        `${scenario.record} points to ${record.target ?? 'nothing'}, not to ${endpoint}`,
      ),
      ...violationUnless(
        record.epoch === epoch,
        `${scenario.epochRecord} contains ${record.epoch ?? 'nothing'}, not ${epoch}`,
      ),
    ];
  },
};

export const oldPrimaryRejoined: Check = {
  name: 'old-primary-follows',
  title: ({ scenario }) => `${scenario.home} replicates from ${scenario.standby}`,
  violations: ({ milestones, oldPrimaryLink, scenario }) => [
    ...violationUnless(scenario.kind !== 'loss' || milestones.healed !== undefined, `${scenario.home} never recovered`),
    ...violationUnless(milestones.demoted !== undefined, `${scenario.home} did not become a secondary`),
    ...violationUnless(oldPrimaryLink === 'up', `its link to the new primary is ${oldPrimaryLink ?? 'missing'}`),
  ],
};

export const oldPrimaryNotRepublished: Check = {
  name: 'old-primary-silent',
  title: ({ scenario }) => `${scenario.home} never published itself as the primary again`,
  violations: ({ entries, scenario, milestones: { began: startedAt } }) => {
    const laterEntries = entries.filter(({ at }) => startedAt !== undefined && at > startedAt);
    return laterEntries.flatMap((entry) => [
      ...violationUnless(
        !publishesOldPrimary(entry, scenario),
        `${entry.region} published ${scenario.home} as the primary Region`,
      ),
      ...violationUnless(!revertsDns(entry, scenario), `the DNS record was changed to point to ${scenario.home}`),
    ]);
  },
};

const publishesOldPrimary = ({ name, detail }: Entry, { parameter, home }: DrillScenario): boolean =>
  name === 'ssm:PutParameter' &&
  detail?.parameter === parameter &&
  String(detail.value).includes(`"primaryRegion":"${home}"`);

/** Whether the batch writes an epoch for a Region other than the standby. */
const revertsDns = ({ name, detail }: Entry, { standby }: DrillScenario): boolean => {
  if (name !== 'route53:ChangeResourceRecordSets' || !Array.isArray(detail?.changes)) return false;
  const createdRecords = detail.changes.filter(({ action, type }) => action !== 'DELETE' && type === 'TXT');
  return createdRecords.some(({ values }) => !String(values).includes(standby));
};
