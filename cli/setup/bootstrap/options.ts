import { UsageError } from '../../output/usage-error.ts';
import type { BootstrapOptions } from '../draft/init-options.ts';
import { assertVpcRange } from './recovery-vpc.ts';

export interface BootstrapRequest extends Pick<BootstrapOptions, 'export' | 'yes' | 'dryRun'> {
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
      '--export': options.export,
    };
    const [option] = Object.entries(values).find(([, value]) => value) ?? [];
    if (option) throw new UsageError(`${option} requires --bootstrap`);
    return undefined;
  }
  assertNotSandbox(options);
  assertExportable(options);
  const ranges = splitLists(cidr);
  for (const range of ranges) assertVpcRange(range);
  const [groups, subnets] = [splitLists(joinGroup), splitLists(recoverySubnets)];
  return {
    passwordFrom: passwordFrom ?? [],
    groups,
    subnets,
    ranges,
    export: options.export,
    yes,
    dryRun,
    canPrompt: canPrompt(options),
  };
};

export const canPrompt = ({ yes, dryRun }: BootstrapOptions): boolean =>
  process.stdin.isTTY === true && !yes && !dryRun;

export const assertNotSandbox = ({ sandbox }: BootstrapOptions): void => {
  if (sandbox)
    throw new UsageError(
      'the sandbox has no bootstrap stacks: to see the plan for your account, use --dry-run instead of --sandbox',
    );
};

export const assertExportable = ({ export: folder, passwordFrom }: BootstrapOptions): void => {
  if (folder === '') throw new UsageError('--export: expected a folder, such as infra/failover-bootstrap');
  if (folder !== undefined && passwordFrom)
    throw new UsageError('with --export, you pass the passwords to the Terraform module: omit --password-from');
};

const splitLists = (lists: readonly string[] = []): readonly string[] => [
  ...new Set(lists.flatMap((list) => list.split(/[\s,]+/)).filter((item) => item !== '')),
];
