import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { requireHaproxy } from '../../sandbox/proxy.ts';

const scripts = fileURLToPath(new URL('../../cli/setup/proxy/lua', import.meta.url));

/** Formats a value as a Lua literal. Lists are not supported. */
export const lua = (value: unknown): string => {
  if (value === undefined) return 'nil';
  if (typeof value !== 'object') return JSON.stringify(value);
  return `{${Object.entries(Object(value)).map(([name, each]) => `["${name}"]=${lua(each)}`)}}`;
};

const printing = `local function json(value)
  if value == nil then return 'null' end
  if type(value) == 'string' then return ('%q'):format(value) end
  if type(value) ~= 'table' then return tostring(value) end
  local members = {}
  for name, each in pairs(value) do members[#members + 1] = json(name) .. ':' .. json(each) end
  return '{' .. table.concat(members, ',') .. '}'
end
local function show(body) io.write('= ', json(body()), '\\n') end
local facts, rules, sentences = require('facts'), require('rules'), require('sentences')`;

/**
 * Runs these function bodies against the proxy's pure scripts in HAProxy's own Lua, without opening any listeners. Nil
 * becomes null.
 */
export const evaluate = (bodies: readonly string[]): unknown[] => {
  const folder = mkdtempSync(path.join(tmpdir(), 'failover-lua-'));
  const [config, script] = [path.join(folder, 'haproxy.cfg'), path.join(folder, 'rows.lua')];
  writeFileSync(script, [printing, ...bodies.map((body) => `show(function() ${body} end)`)].join('\n'));
  writeFileSync(config, `global\n  lua-prepend-path "${scripts}/?.lua"\n  lua-load "${script}"\n`);
  const { stdout, stderr } = spawnSync(requireHaproxy(), ['-c', '-f', config], { encoding: 'utf8' });
  rmSync(folder, { recursive: true });
  const results = [...stdout.matchAll(/^= (.*)$/gm)].map(([, text = '']) => JSON.parse(text));
  if (results.length !== bodies.length) throw new Error(`row ${results.length + 1} failed: ${stderr}`);
  return results;
};
