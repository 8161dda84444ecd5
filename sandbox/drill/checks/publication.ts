import type { Epoch } from '../../../functions/contract/epoch.ts';
import type { Entry } from '../../history.ts';
import { type Check, violationUnless } from '../observation.ts';
import type { DrillScenario } from '../select-scenario.ts';

/** Formats an epoch as it appears in the TXT record. */
const formatEpoch = ({ counter, region }: Epoch): string => `${counter} ${region}`;

export const parametersMatch: Check = {
  name: 'parameters-agree',
  title: ({ scene }) =>
    `the parameters in ${scene.members.join(' and ')} point to ${scene.standby}, with the same epoch`,
  violations: ({ published, scene }) => {
    const reference = published[scene.standby];
    return scene.members.flatMap((region) => {
      const record = published[region];
      if (!record) return [`${region} has no valid parameter`];
      return [
        ...violationUnless(
          record.primaryRegion === scene.standby,
          `the parameter in ${region} points to ${record.primaryRegion}`,
        ),
        ...violationUnless(
          !reference || formatEpoch(record.epoch) === formatEpoch(reference.epoch),
          `${region} has epoch ${formatEpoch(record.epoch)}, but ${scene.standby} has ${reference ? formatEpoch(reference.epoch) : 'none'}`,
        ),
      ];
    });
  },
};

export const dnsRecordMatches: Check = {
  name: 'record-agrees',
  title: ({ scene }) => `${scene.record} points to ${scene.standby}, with the same epoch as the parameter`,
  violations: ({ record, published, scene }) => {
    const expectedEndpoint = published[scene.standby];
    if (!expectedEndpoint) return [`${scene.standby} has no valid parameter to compare with`];
    const endpoint = expectedEndpoint.configuration ?? expectedEndpoint.primary;
    const epoch = formatEpoch(expectedEndpoint.epoch);
    return [
      ...violationUnless(
        record.target === endpoint,
        `${scene.record} points to ${record.target ?? 'nothing'}, not to ${endpoint}`,
      ),
      ...violationUnless(
        record.epoch === epoch,
        `${scene.epochRecord} contains ${record.epoch ?? 'nothing'}, not ${epoch}`,
      ),
    ];
  },
};

export const oldPrimaryRejoined: Check = {
  name: 'old-primary-follows',
  title: ({ scene }) => `${scene.home} replicates from ${scene.standby}`,
  violations: ({ milestones, oldPrimaryLink, scene }) => [
    ...violationUnless(scene.kind !== 'loss' || milestones.healed !== undefined, `${scene.home} never recovered`),
    ...violationUnless(milestones.demoted !== undefined, `${scene.home} did not become a secondary`),
    ...violationUnless(oldPrimaryLink === 'up', `its link to the new primary is ${oldPrimaryLink ?? 'missing'}`),
  ],
};

export const oldPrimaryNotRepublished: Check = {
  name: 'old-primary-silent',
  title: ({ scene }) => `${scene.home} never published itself as the primary again`,
  violations: ({ entries, scene, milestones: { began: startedAt } }) => {
    const laterEntries = entries.filter(({ at }) => startedAt !== undefined && at > startedAt);
    return laterEntries.flatMap((entry) => [
      ...violationUnless(
        !publishesOldPrimary(entry, scene),
        `${entry.region} published ${scene.home} as the primary Region`,
      ),
      ...violationUnless(!revertsDns(entry, scene), `the DNS record was changed to point to ${scene.home}`),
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
