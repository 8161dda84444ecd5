import type {
  AlarmHistoryItem,
  DescribeAlarmHistoryInput,
  DescribeAlarmHistoryOutput,
} from '@aws-sdk/client-cloudwatch';
import type { Entry } from '../../../history.ts';

/**
 * DescribeAlarmHistory: returns state changes in a single page. Without `AlarmTypes`, it only returns metric alarms, as
 * AWS does. https://docs.aws.amazon.com/AmazonCloudWatch/latest/APIReference/API_DescribeAlarmHistory.html
 */
export const describeAlarmHistory = (
  request: DescribeAlarmHistoryInput,
  { region, entries }: { readonly region: string; readonly entries: readonly Entry[] },
): DescribeAlarmHistoryOutput => {
  const { AlarmName, AlarmTypes = ['MetricAlarm'], HistoryItemType = 'StateUpdate', StartDate, EndDate } = request;
  const items = entries
    .filter((entry) => entry.kind === 'alarm' && entry.region === region)
    .filter(({ name }) => AlarmName === undefined || name === AlarmName)
    .filter(({ at }) => at >= (StartDate?.getTime() ?? 0) && at <= (EndDate?.getTime() ?? Number.POSITIVE_INFINITY))
    .map(toHistoryItem)
    .filter(({ AlarmType }) => AlarmType !== undefined && AlarmTypes.includes(AlarmType));
  if (request.ScanBy !== 'TimestampAscending') items.reverse();
  return { AlarmHistoryItems: HistoryItemType === 'StateUpdate' ? items : [] };
};

const toHistoryItem = ({ at, name, detail = {} }: Entry): AlarmHistoryItem => ({
  AlarmName: name,
  AlarmType: detail.type === 'composite' ? 'CompositeAlarm' : 'MetricAlarm',
  Timestamp: new Date(at),
  HistoryItemType: 'StateUpdate',
  HistorySummary: `Alarm updated from ${detail.from} to ${detail.to}`,
  HistoryData: JSON.stringify({
    version: '1.0',
    oldState: { stateValue: detail.from },
    newState: { stateValue: detail.to, stateReason: detail.reason },
  }),
});
