import {
  countByRegion,
  guaranteedCapacity,
  maxCachesPerRegion,
  usualCapacity,
} from '../../../functions/contract/capacity.ts';
import type { ConfigInput } from '../../../functions/contract/config.ts';
import { defineConfig } from '../../../functions/contract/define-config.ts';
import { initPlaceholder } from '../../../functions/contract/placeholders.ts';
import { synthesise } from '../../../infra/synthesise.ts';
import { gdf } from '../../output/programs.ts';
import { regionPlaceholder } from './compose-backups.ts';

export interface CapacityCheck {
  /** Explains in one line that a Region's caches do not fit in its stack. */
  readonly problem?: string;
  /** There are many caches, and no synthesis could show whether they fit. */
  readonly isUnknown?: boolean;
}

/** Checks whether a draft fits, by synthesis if it is large. Accepts placeholders, and never rejects. */
export const checkCapacity = async (draft: ConfigInput): Promise<CapacityCheck> => {
  const counts = countByRegion(Object.values({ ...draft.datastores, ...draft.backups }));
  const [fullest] = counts.filter(({ region }) => region !== regionPlaceholder).sort((a, b) => b.count - a.count);
  if (!fullest || fullest.count <= guaranteedCapacity.longestNames) return {};
  const advice = `Choose the caches for each deployment: ${gdf} init NAME... --deployment NAME`;
  if (fullest.count > maxCachesPerRegion)
    return {
      problem: `${fullest.region}: ${fullest.count} caches do not fit in one stack, which holds ${usualCapacity}. ${advice}`,
    };
  try {
    await synthesise(defineConfig(withStandIns(draft)));
    return {};
  } catch (error) {
    // In the package, the constructs are bundled separately and have their own copy of the class.
    const { name, reason } = Object(Object(error).cause);
    if (name === 'StackTooLarge') return { problem: `${reason} ${advice}` };
    // The CDK is not installed, or the draft has other problems, which are reported separately.
    return { isUnknown: fullest.count > guaranteedCapacity.usualNames };
  }
};

/** A valid value for each setting that can have a placeholder. The optional ones are left out. */
const standIns: Readonly<Record<string, unknown>> = {
  account: '111122223333',
  vpc: 'vpc-0a',
  subnets: ['subnet-0a', 'subnet-0b'],
  securityGroups: ['sg-0a'],
  subnetGroup: 'caches',
  userGroups: ['users'],
  parameterGroup: undefined,
  kmsKey: undefined,
};

const withStandIns = (draft: ConfigInput): ConfigInput => {
  let count = 0;
  const replace = (key: string, value: unknown): unknown => {
    if (![value].flat().includes(initPlaceholder)) return value;
    count += 1;
    // What remains is an IAM user or a Region's secret. Each takes its own space in the policies.
    return key in standIns ? standIns[key] : `stand-in-${count}`;
  };
  return JSON.parse(JSON.stringify(draft, replace));
};
