import { existsSync } from 'node:fs';
import type { ConfigInput } from '../../../functions/contract/config.ts';
import type { Aws } from '../../aws/connect-to-aws.ts';
import { describeReadFailures } from '../account/read-failures.ts';
import { type CapacityCheck, checkCapacity } from '../draft/check-capacity.ts';
import { listConfigProblems } from '../draft/config-problems.ts';
import type { Draft } from '../draft/draft-config.ts';
import type { InitRequest } from '../draft/init-options.ts';
import { warn } from '../draft/messages.ts';
import { findNameConflicts } from '../draft/read-protected.ts';
import { readFirewall } from '../firewall/read-firewall.ts';
import {
  findMissingRules,
  listCacheConnections,
  listMissingRules,
  type MissingRule,
} from '../firewall/security-rules.ts';
import { listOpenChoices } from './choices.ts';

interface FinalConfig {
  readonly request: InitRequest;
  readonly draft: Draft;
  /** The configuration to write. It may have values that the draft lacked. */
  readonly config: ConfigInput;
}

export interface Review extends FinalConfig {
  /** What the user must change in the file. */
  readonly problems: readonly string[];
  readonly capacity: CapacityCheck;
  /** The missing security group rules, and whether every group could be checked. */
  readonly rules: { readonly lines: readonly string[]; readonly isComplete: boolean };
  readonly missingRules: readonly MissingRule[];
}

/** Finds what stands between a configuration and a working deployment. Read-only, and never rejects. */
export const reviewConfig = async (aws: Aws, { request, draft, config }: FinalConfig): Promise<Review> => {
  const connections = listCacheConnections(config, draft.namedCaches);
  const firewall = await readFirewall(aws, connections);
  warn(describeReadFailures(firewall.readFailures, draft.target));
  // A dry run leaves an existing file in place, so a suggested command must write another.
  const to = request.dryRun && existsSync(request.to) ? 'new.config.ts' : request.to;
  const capacity = await checkCapacity(config);
  const problems = [
    ...(capacity.problem ? [capacity.problem] : listConfigProblems(config, { ...request, to })),
    ...findNameConflicts(draft.nearbyCaches, config),
    ...listOpenChoices(config, { ...draft, datastores: draft.found }),
  ];
  return {
    request,
    draft,
    config,
    problems,
    capacity,
    rules: findMissingRules(connections, firewall),
    missingRules: listMissingRules(connections, firewall),
  };
};
