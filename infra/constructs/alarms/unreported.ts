import { Alarm, TreatMissingData } from 'aws-cdk-lib/aws-cloudwatch';
import type { StateMachine } from 'aws-cdk-lib/aws-stepfunctions';
import type { Construct } from 'constructs';
import { names } from '../../../functions/contract/names.ts';
import { whatToDo } from '../runbook.ts';
import { type Paging, perMinute } from './parts.ts';

const inspect = {
  backup: 'To see the newest backup, run: gdf status.',
  restore: 'To see what it did, run: gdf history.',
};

/**
 * If the last function of a backup or a restore fails, its workflow itself pages, as text only. `backups-unreported`
 * and `restores-unreported` bring that news to the pager and the chat.
 */
export const pageIfUnreported = (
  scope: Construct & Readonly<Record<'backup' | 'restore', StateMachine>>,
  { page, runbook }: Paging,
): void => {
  for (const what of ['backup', 'restore'] as const) {
    const trouble = `${what}s-unreported` as const;
    const alarm = new Alarm(scope, `Unreported-${what}`, {
      alarmName: names.operationAlarm(trouble),
      alarmDescription: `A ${what} could not report its result, or its request was refused. ${inspect[what]} ${whatToDo(runbook, trouble)}`,
      metric: scope[what].metricFailed(perMinute),
      threshold: 1,
      evaluationPeriods: 1,
      treatMissingData: TreatMissingData.NOT_BREACHING,
    });
    page(alarm);
  }
};
