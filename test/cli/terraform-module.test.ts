import { expect, test } from '@jest/globals';
import { mapParameterNames } from '../../cli/setup/export/terraform/caches.ts';
import { toHcl } from '../../cli/setup/export/terraform/hcl.ts';
import { generateTerraformModule } from '../../cli/setup/export/terraform/module.ts';
import { generateReadme } from '../../cli/setup/export/terraform/readme.ts';
import demo from '../../failover.config.ts';
import type { Config } from '../../functions/contract/config.ts';

/* `script/try-export module` applies the module with OpenTofu. */

test.each([
  [{}, 'endpoint'],
  [{ plainParameters: true }, 'url address primary reader port endpoint'],
  [{ plainParameters: true, clusterMode: true }, 'url address configuration port endpoint'],
  [{ plainParameters: true, kind: 'serverless' }, 'url address configuration port endpoint'],
])('with %j, the output has only the published parameters', (changes, members) => {
  const config = { ...demo, backups: { catalog: { ...demo.backups?.catalog, ...changes } } } as Config;
  expect(Object.keys(mapParameterNames(config).catalog ?? {}).join(' ')).toBe(members);
});

test('the README lists every input and output of the module', () => {
  const declared = generateTerraformModule(demo, []).match(/(?<=^(variable|output) ")\w+/gm);
  expect(declared).toContain('pager_urls');
  expect(generateReadme(demo, []).match(/(?<=^\| `)\w+/gm)).toEqual(declared);
});

test("the README's usage declares the variables that it refers to", () => {
  const readme = generateReadme({ ...demo, pager: true }, []);
  const variables = ['pager_url_us_east_1', 'pager_url_us_west_2'];
  expect([readme.match(/(?<=var\.)pager\w+/g), readme.match(/(?<=^variable ")\w+/gm)]).toEqual([variables, variables]);
});

test('text that looks like HCL stays text', () => {
  expect(toHcl({ for: `\${a} %{b} "c"` })).toBe(`{\n  "for" = "$\${a} %%{b} \\"c\\""\n}`);
});
