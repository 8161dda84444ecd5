import * as z from 'zod';
import type { Config } from '../contract/config.ts';
import { SettingMissing } from '../contract/errors.ts';
import { formatZodIssues } from '../contract/problems.ts';
import { Region } from '../contract/region.ts';
import { type Settings, variables } from '../contract/settings.ts';

const variableSchemas = Object.values(variables).map((name) => [name, z.string().min(1).optional()] as const);
const Variables = z.object({ AWS_REGION: Region, ...Object.fromEntries(variableSchemas) });

/** Reads the environment once. Throws a single `SettingMissing` that lists all problems by variable name. */
export const readSettings = (environment: Readonly<Record<string, string | undefined>>, config: Config): Settings => {
  const parsed = Variables.safeParse(environment);
  if (!parsed.success) throw new SettingMissing(formatZodIssues(parsed.error, 'environment variable'));

  const values = Object.entries(variables).map(([setting, name]) => [setting, environment[name]]);
  return { region: parsed.data.AWS_REGION, config, ...Object.fromEntries(values) };
};

/** Returns the value of a setting that this function requires. */
export const requireSetting = (value: string | undefined, variable: string): string => {
  if (value === undefined) throw new SettingMissing(`environment variable ${variable} is not set`);
  return value;
};
