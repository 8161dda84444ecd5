import { expect, test } from '@jest/globals';
import { type Conclusion, formatRowLines } from '../../cli/inspect/readiness/rows.ts';
import { withServiceSummary } from '../../cli/inspect/services/service-readiness.ts';
import { unnamedDeployment } from '../../functions/contract/deployment.ts';

test('a gdf ready row has its heading, its notes, and each finding with its hints and runbook section', () => {
  const findings = [
    { text: 'blocking', isBlocking: true, hints: ['hint'], section: 'First' },
    { text: 'minor', isBlocking: false, hints: [], section: 'Second' },
  ];
  const row = {
    where: 'sessions in us-west-2',
    state: 'unready',
    text: 'heading',
    notes: [{ severity: 'warning', text: 'note' }],
    findings,
  } as const;
  expect(formatRowLines({ config: unnamedDeployment, flags: '', awsFlags: '' }, row)).toEqual([
    { text: 'sessions in us-west-2: heading', style: 'bad' },
    '  note',
    { text: '  blocking', style: 'bad' },
    '    hint',
    { text: expect.stringMatching(/^ {4}\S.* explain First$/), style: 'dim' },
    { text: '  minor', style: 'warn' },
    { text: expect.stringMatching(/^ {4}\S.* explain Second$/), style: 'dim' },
  ]);
});

test('while ECS services would not pick up a new endpoint, gdf ready ends with only what is not ready', () => {
  const verdicts = (['ready', 'unconfirmed', 'unready'] as const).map((state): Conclusion => ({ state, text: state }));
  const services = {
    datastore: 'sessions',
    kind: 'ecsServices',
    region: 'us-west-2',
    checkedAt: undefined,
    findings: [],
  } as const;
  expect(withServiceSummary(verdicts, [{ ...services, isReady: true }])).toEqual(verdicts);
  expect(withServiceSummary(verdicts, [{ ...services, isReady: false }])).toEqual([
    { state: 'unready', text: 'unready' },
    { state: 'unready', text: 'Not ready: the ECS services of sessions in us-west-2 may not pick up a new endpoint.' },
  ]);
});
