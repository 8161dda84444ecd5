import { UsageError } from '../usage-error.ts';
import { assertVpcRange } from './recovery-vpc.ts';

/** The options that `gdf init` has for `--bootstrap`, as typed. Each list has one entry for each use of its option. */
export interface BootstrapOptions {
  readonly bootstrap?: true | undefined;
  readonly passwordFrom?: readonly string[] | undefined;
  readonly joinGroup?: readonly string[] | undefined;
  readonly recoverySubnets?: readonly string[] | undefined;
  readonly cidr?: readonly string[] | undefined;
  readonly yes?: true | undefined;
  readonly dryRun?: true | undefined;
  readonly sandbox?: true | undefined;
}

export interface BootstrapRequest extends Pick<BootstrapOptions, 'yes' | 'dryRun'> {
  readonly passwordFrom: readonly string[];
  readonly groups: readonly string[];
  readonly subnets: readonly string[];
  readonly ranges: readonly string[];
  readonly canPrompt: boolean;
}

/** Undefined without `--bootstrap`. Throws `UsageError` for an invalid option. */
export const parseBootstrapOptions = (options: BootstrapOptions): BootstrapRequest | undefined => {
  const { passwordFrom, joinGroup, recoverySubnets, cidr, yes, dryRun } = options;
  if (!options.bootstrap) {
    const values = {
      '--password-from': passwordFrom,
      '--join-group': joinGroup,
      '--recovery-subnets': recoverySubnets,
      '--cidr': cidr,
    };
    const [option] = Object.entries(values).find(([, value]) => value) ?? [];
    if (option) throw new UsageError(`${option} requires --bootstrap`);
    return undefined;
  }
  assertNotSandbox(options);
  const ranges = splitLists(cidr);
  for (const range of ranges) assertVpcRange(range);
  const [groups, subnets] = [splitLists(joinGroup), splitLists(recoverySubnets)];
  return { passwordFrom: passwordFrom ?? [], groups, subnets, ranges, yes, dryRun, canPrompt: canPrompt(options) };
};

export const canPrompt = ({ yes, dryRun }: BootstrapOptions): boolean =>
  process.stdin.isTTY === true && !yes && !dryRun;

export const assertNotSandbox = ({ sandbox }: BootstrapOptions): void => {
  if (sandbox)
    throw new UsageError(
      'the sandbox has no bootstrap stacks: to see the plan for your account, use --dry-run instead of --sandbox',
    );
};

const splitLists = (lists: readonly string[] = []): readonly string[] => [
  ...new Set(lists.flatMap((list) => list.split(/[\s,]+/)).filter((item) => item !== '')),
];
