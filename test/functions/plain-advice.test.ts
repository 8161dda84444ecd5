import { globSync, readFileSync } from 'node:fs';
import { parse } from '@babel/parser';
import { expect, test } from '@jest/globals';
import { gdfVerbs } from '../../functions/contract/gdf-verbs.ts';

const workflows = 'failover|failover-approval|game-day|backup|restore';

/**
 * Patterns that a plain string must not contain, keyed by the function in `functions/contract/advice.ts` that should be
 * used instead.
 */
const forms = {
  gdf: new RegExp(`(?<![\\w/.-])gdf (--|\\$|(${gdfVerbs.join('|')})\\b)`),
  aws: /(?<![\w/.-])aws (--|\$|[a-z0-9]+ [a-z$]\S* )/,
  machineName: new RegExp(`(state machine|(execution|run) of( the)?) "(${workflows}|\\$\\{(?!machineName\\())`),
  stackName: /(cdk deploy "?|stack )failover-/,
  switchName: /\/failover\/\S+\/(switch|acknowledged)\b/,
  runbookSection: /(runbook\.md|\$\{runbookPath\})#/,
};

/** Returns every string and template literal in a syntax tree. A template keeps its expressions. */
const literalsIn = (node: unknown, source: string): string[] => {
  if (typeof node !== 'object' || node === null) return [];
  const { type, start, end } = Object(node);
  const own = type === 'StringLiteral' || type === 'TemplateLiteral' ? [source.slice(start + 1, end - 1)] : [];
  return [...own, ...Object.values(node).flatMap((child) => literalsIn(child, source))];
};

const mistakesIn = (source: string): string[] =>
  literalsIn(parse(source, { sourceType: 'module', plugins: ['typescript'] }).program, source).flatMap((text) =>
    Object.entries(forms).flatMap(([make, form]) => (form.test(text.replaceAll('\\"', '"')) ? `${make}: ${text}` : [])),
  );

test('no plain string contains a command or a deployment-specific name', () => {
  const spellers = ['functions/contract/advice.ts', 'functions/shared/stored-advice.ts'];
  const found = globSync(['functions/**/*.ts', 'infra/**/*.ts', 'state-machines/*.json'])
    .filter((file) => !spellers.includes(file))
    .flatMap((file) => {
      const source = readFileSync(file, 'utf8');
      return mistakesIn(file.endsWith('.json') ? `(${source})` : source).map((mistake) => `${file} needs ${mistake}`);
    });
  expect(found).toEqual([]);
});

test.each([
  ['gdf', 'Run gdf status.'],
  ['gdf', `Run gdf \${verb}.`],
  ['aws', `aws s3api \${verb}-object --region us-west-2`],
  ['machineName', 'Start the state machine "backup".'],
  ['machineName', `Start an execution of "\${names.restore}".`],
  ['machineName', 'Start an execution of the "restore" state machine.'],
  ['stackName', 'Run npx cdk deploy "failover-*".'],
  ['switchName', `Delete /failover/\${name}/switch.`],
  ['runbookSection', 'See docs/runbook.md#holds.'],
])('the scan requires %s in: %s', (make, text) => {
  expect(mistakesIn(`advice\`${text}\``)).toEqual([`${make}: ${text}`]);
});
