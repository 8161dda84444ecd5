import { type Role, ServicePrincipal } from 'aws-cdk-lib/aws-iam';
import { LogGroup } from 'aws-cdk-lib/aws-logs';
import { Construct } from 'constructs';
import type { Config } from '../../functions/contract/config.ts';
import { logLifetime } from './platform.ts';
import { privilegeClasses } from './privilege-classes.ts';
import { SharedRole } from './shared-role.ts';

const inVpc = ['TouchCache', 'FenceCache'];

/** These log every minute, and would bury the lines of a run. */
const periodic = ['Probe', 'Reconcile', 'WatchCaches', 'MeasureBackups', 'Restart'];

const id = 'Shared';

/** The roles and log groups that the functions of a member Region share with `compact`. Each is created on first use. */
export class Shared extends Construct {
  /** Undefined without `compact`, and in the stack of the witness, which has only one function. */
  static of(scope: Construct): Shared | undefined {
    return scope.node.scopes.map(({ node }) => node.tryFindChild(id)).find((each) => each instanceof Shared);
  }

  private readonly config: Config;
  private readonly roles = new Map<string, Role>();
  private readonly logs = new Map<string, LogGroup>();

  constructor(scope: Construct, config: Config) {
    super(scope, id);
    this.config = config;
  }

  /** The role of a function's class. Undefined if the function keeps a role of its own. */
  roleOf(scope: Construct, name: string): Role | undefined {
    const assumedBy = new ServicePrincipal('lambda.amazonaws.com');
    // The id is not that of one cache's role, because removing that cache would replace the role of all.
    if (inVpc.includes(name)) {
      const description = 'The functions in the networks of the caches.';
      return this.role('Vpc', () => new SharedRole(this, 'VpcRole', { assumedBy, description }));
    }
    const found = privilegeClasses.find(({ functions }) => functions.includes(name));
    if (!found) return undefined;
    const roleId = `${found.functions[0]}Role`;
    return this.role(roleId, () => new SharedRole(scope, roleId, { assumedBy, description: found.description }));
  }

  /** The role with this key. Only the first caller creates it. */
  role(key: string, create: () => Role): Role {
    const role = this.roles.get(key) ?? create();
    this.roles.set(key, role);
    return role;
  }

  logOf(name: string): LogGroup {
    const logId = inVpc.includes(name) ? 'VpcLog' : periodic.includes(name) ? 'ChecksLog' : 'RunsLog';
    const log = this.logs.get(logId) ?? new LogGroup(this, logId, logLifetime(this.config));
    this.logs.set(logId, log);
    return log;
  }
}
