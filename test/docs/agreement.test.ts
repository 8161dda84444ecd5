import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from '@jest/globals';
import { PublishedEndpoint } from '../../functions/contract/published-endpoint.ts';
import { FailoverRequest } from '../../functions/contract/request.ts';
import { checkers } from '../../sandbox/checkers.ts';
import { parseOnly } from '../cli/parse-only.ts';
import { pageOf, pages } from './markdown.ts';

test('docs/safety.md lists the guarantee of each checker', () => {
  const rows = [...pageOf('docs/safety.md').text.matchAll(/^- \*\*([NL]\d+)\*\* (.+(?:\n {2}.+)*)/gm)];
  const listed = rows.map(([, id, promise = '']) => `${id}: ${promise.replace(/\n +/g, ' ')}`);
  expect(listed.sort()).toEqual(checkers.map(({ id, guarantee }) => `${id}: ${guarantee}`).sort());
});

const examples = pages.flatMap(({ file, text }) =>
  [...text.matchAll(/\{"datastore": ?"(?!<)[^{}]*(?:\{[^{}]*\}[^{}]*)*\}/g)].map(([json]) => ({ file, json })),
);

test('every example of a request or a parameter value is valid', () => {
  expect(examples.length).toBeGreaterThan(5);
  for (const { file, json } of examples) {
    // The shell expands these variables in the runbook's commands.
    const filled = json
      .replace("'$counter'", '2')
      .replace("'$separated'", ',"separated":true')
      .replace(/'\$\w+'/g, 'cache.example.com');
    const example = JSON.parse(filled);
    // An approval in the sample page, which test/simulation/sample-page.test.ts compares with a real one.
    if ('request' in example) continue;
    const schema = 'epoch' in example ? PublishedEndpoint : FailoverRequest;
    expect({ file, json, problems: schema.safeParse(example).error?.issues }).toMatchObject({ problems: undefined });
  }
});

/** The reference is generated from the commands, and the changelog names options without their values. */
const manual = pages.filter(({ file }) => !['docs/cli.md', 'CHANGELOG.md'].includes(file));

/**
 * Complete commands only: lines of code, and inline code with an argument. Prose may mention a command without its
 * arguments.
 */
const commandLines = manual.flatMap(({ text }) =>
  [...text.replace(/\\\n/g, '').matchAll(/^ {4,}(?:npx )?(gdf .+?)(?: +#.*)?$|`(?:npx )?(gdf [\w-]+ [^`\n]+)`/gm)].map(
    ([, line, inline]) => line ?? inline ?? '',
  ),
);

test.each([...new Set(commandLines)])('gdf accepts: %s', async (line) => {
  const { override } = await parseOnly(line);
  expect(FailoverRequest.shape.override.safeParse(override).error).toBeUndefined();
});

interface State {
  readonly Next?: string;
  readonly Default?: string;
  readonly Choices?: readonly { readonly Next: string }[];
}

const workflow = path.join(import.meta.dirname, '../../state-machines/failover.asl.json');
const { States }: { States: Readonly<Record<string, State>> } = JSON.parse(readFileSync(workflow, 'utf8'));
/** States that are reached only after a failure. The diagram omits them. */
const failures = ['AskForHelp', 'HelpFailed', 'Failed', 'ReadRefusal', 'RefuseRequest'];

const drawnIn = (file: string): readonly string[] => {
  const [, picture = ''] = /```mermaid\n(.*?)```/s.exec(pageOf(file).text) ?? [];
  return picture.split('\n').flatMap((line) => {
    const chain = line
      .replace(/\["[^"]*"\]/g, '')
      .split(/ --(?: [^>]* --)?> /)
      .map((name) => name.trim());
    return chain.slice(1).map((to, index) => `${chain[index]} ${to}`);
  });
};

test('the diagram in ARCHITECTURE.md shows the workflow without its failure paths', () => {
  const ways = Object.entries(States).flatMap(([name, { Next, Default, Choices = [] }]) =>
    [Next, Default, ...Choices.map((choice) => choice.Next)].flatMap((to) => (to ? [[name, to]] : [])),
  );
  const wanted = ways.filter((way) => !way.some((name) => failures.includes(name))).map((way) => way.join(' '));
  expect(new Set(drawnIn('ARCHITECTURE.md'))).toEqual(new Set(wanted));
});
