import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import type * as z from 'zod';
import type { Config } from '../../functions/contract/config.ts';
import { defineConfig } from '../../functions/contract/define-config.ts';
import { Policy } from '../../functions/contract/policy.ts';
import { getEffectiveMemory } from '../../functions/readiness/function-memory.ts';
import type { ConfigInput } from '../../infra/index.ts';
import { literal, pageFile, rewritten, settings, withChildren } from '../../script/write-configuration.ts';
import { pageOf } from './markdown.ts';

type IsSame<A, B> = (<T>() => T extends A ? 1 : 2) extends <T>() => T extends B ? 1 : 2 ? true : false;

/** Fails to compile if `ConfigInput` differs from the input type of the schema. */
true satisfies IsSame<ConfigInput, z.input<typeof Config>>;

test('docs/configuration.md matches the output of `node script/write-configuration.ts`', () => {
  const page = readFileSync(pageFile, 'utf8');
  expect(page).toBe(rewritten(page));
});

test('each comment states the default that applies', () => {
  const memory = (tls: boolean) => getEffectiveMemory({ access: { tls } });
  const special: Readonly<Record<string, string>> = {
    policy: '{}',
    functionMemory: `${memory(true)} with TLS, ${memory(false)} without`,
  };
  const all = settings().flatMap(withChildren);
  const defaulted = all.filter(({ name, schema }) => name in special || schema.default !== undefined);
  expect(defaulted.map(({ name, statedDefault }) => `${name}: ${statedDefault}`)).toEqual(
    defaulted.map(({ name, schema }) => `${name}: ${special[name] ?? literal(schema.default)}`),
  );
  expect(all.find(({ name }) => name === 'policy')?.schema.default).toEqual(Policy.parse({}));
});

test.each(['docs/configuration.md', 'docs/backup-reference.md'])(
  'the example in %s is a valid configuration',
  (file) => {
    const [, example] = /^export default defineConfig\((.*?)\);$/ms.exec(pageOf(file).text) ?? [];
    expect(() => defineConfig(new Function(`return ${example}`)())).not.toThrow();
  },
);
