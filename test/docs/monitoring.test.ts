import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from '@jest/globals';
import { BackupReport } from '../../functions/contract/backup-run.ts';
import { Outcome } from '../../functions/contract/execution.ts';
import { GameDayReport } from '../../functions/contract/game-day.ts';
import { metrics } from '../../functions/contract/names.ts';
import { RestoreReport } from '../../functions/contract/restore.ts';
import { codeUnder, pageOf, rowsUnder } from './markdown.ts';

const page = pageOf('docs/monitoring.md');
const firstColumn = (heading: string) => rowsUnder(page, heading).map(([name]) => name);

test('the metrics table lists the names in the contract', () => {
  const { namespace: _, dimension: __, ...names } = metrics;
  expect(firstColumn('Metrics').sort()).toEqual(Object.values(names).sort());
});

test('the events table lists the types that the functions send', () => {
  const sent = globSync(path.join(import.meta.dirname, '../../functions/**/*.ts')).flatMap((file) =>
    [...readFileSync(file, 'utf8').matchAll(/\bbus\.emit\((?:\{\s*type: '(.+?)')?/g)].map(
      ([, type]) => type ?? `a type in ${file} that is no literal`,
    ),
  );
  expect(new Set(firstColumn('Events'))).toEqual(new Set(sent));
});

test.each([
  ['Failover Closed', Outcome.shape.outcome],
  ['Game Day Closed', GameDayReport.shape.verdict],
  ['Backup Closed', BackupReport.shape.outcome],
  ['Restore Closed', RestoreReport.shape.outcome],
])('it lists every result of %s', (type, { options }) => {
  const row = rowsUnder(page, 'Events').find(([name]) => name === type);
  expect(new Set(row?.at(-1)?.split(', '))).toEqual(new Set(options));
});

test.each(rowsUnder(page, 'Metrics for your own dashboard').map(([, name]) => name))(
  'the queries for %s use its namespace and dimensions',
  (name) => {
    const dimensions = rowsUnder(page, 'Metrics')
      .find(([each]) => each === name)?.[1]
      ?.replaceAll(' ', '');
    expect(codeUnder(page, 'Grafana')[0]).toContain(`{${metrics.namespace},${dimensions}} MetricName="${name}"`);
    expect(codeUnder(page, 'Datadog')[0].replaceAll(',region', '')).toContain(
      `${metrics.namespace.toLowerCase()}.${name}{*} by {${dimensions?.toLowerCase()}}`,
    );
  },
);
