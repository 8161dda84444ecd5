import { readdirSync, readFileSync } from 'node:fs';
import { checkPlan } from './check-plan.ts';
import { generateHaproxyConfig } from './haproxy-config.ts';
import { authorityFile, configFile, type ProxyPlan } from './plan.ts';

/** The contents of each file, keyed by name. The folder is flat so that it can be stored in a ConfigMap. */
export type ProxyFiles = ReadonlyMap<string, string>;

/** The same relative path resolves to the sources in a checkout and to `dist/proxy/lua/` in the package. */
const scriptsFolder = new URL('../proxy/lua/', import.meta.url);

/**
 * Generates all files that HAProxy needs. The same plan and version always produce identical output. Throws
 * `UsageError`.
 */
export const generateProxyFiles = (plan: ProxyPlan): ProxyFiles => {
  checkPlan(plan);
  const header = `Written by "gdf proxy ${plan.datastore}", which overwrites any changes.`;
  const files = new Map([[configFile, `# ${header}\n${generateHaproxyConfig(plan)}`]]);
  for (const name of readdirSync(scriptsFolder).toSorted())
    files.set(name, `-- ${header}\n${readFileSync(new URL(name, scriptsFolder), 'utf8')}`);
  if (plan.tls && plan.ca) files.set(authorityFile, `# ${header}\n${plan.ca.trim()}\n`);
  return files;
};

/** Returns the datastore that gdf generated a file for, or undefined for any other file. */
export const parseOwnerDatastore = (text: string): string | undefined =>
  /Written by "gdf proxy ([a-z0-9-]+)"/.exec(text)?.[1];
