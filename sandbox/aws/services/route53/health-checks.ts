import type { Clock } from '../../../clock.ts';
import type { History } from '../../../history.ts';
import type { AnonymousReads } from '../s3/anonymous.ts';
import type { Route53Delays } from './changes.ts';
import type { RecordSet } from './record-set.ts';

/** An HTTPS health check. The simulated health checkers can only reach S3. */
export interface HealthCheckSpec {
  readonly id: string;
  readonly host: string;
  readonly path: string;
  readonly isInverted: boolean;
}

export interface HealthCheckDependencies {
  readonly clock: Clock;
  readonly history: History;
  readonly delays: Route53Delays;
  /** @default no endpoint responds */
  readonly web?: Pick<AnonymousReads, 'get' | 'onChange'>;
}

interface Check extends HealthCheckSpec {
  /** Whether the endpoint currently passes, and the last result that reached the DNS servers. */
  passes: boolean;
  isPassingInDns: boolean;
}

/** An address in the AWS `ROUTE53_HEALTHCHECKS` range. */
const checkerAddress = '15.177.2.10';

/**
 * Health checks are part of the data plane, so a control plane outage does not affect them. Every endpoint change
 * reaches the DNS servers after the same delay.
 * https://docs.aws.amazon.com/Route53/latest/DeveloperGuide/dns-failover-determining-health-of-endpoints.html
 */
export class HealthChecks {
  readonly #checks = new Map<string, Check>();
  readonly #world: HealthCheckDependencies;

  constructor(dependencies: HealthCheckDependencies) {
    this.#world = dependencies;
    dependencies.web?.onChange(() => {
      for (const check of this.#checks.values()) this.#probe(check);
    });
  }

  /**
   * Creates a health check if it does not exist. A new check's endpoint counts as passing, so an inverted check starts
   * out unhealthy.
   */
  ensure(spec: HealthCheckSpec): void {
    if (this.#checks.has(spec.id)) return;
    const check = { ...spec, passes: true, isPassingInDns: true };
    this.#checks.set(spec.id, check);
    this.#probe(check);
  }

  /**
   * Returns the active record sets. In a failover pair, the primary is active unless only the secondary is healthy.
   * https://docs.aws.amazon.com/Route53/latest/DeveloperGuide/health-checks-how-route-53-chooses-records.html
   */
  answering(sets: readonly RecordSet[]): readonly RecordSet[] {
    return sets.filter((set) => {
      if (set.Failover === undefined) return true;
      const counterpart = sets.find(
        (candidate) => candidate !== set && candidate.Name === set.Name && candidate.Type === set.Type,
      );
      if (!counterpart) return true;
      const [primary, secondary] = set.Failover === 'PRIMARY' ? [set, counterpart] : [counterpart, set];
      return set === (!this.#isHealthy(primary) && this.#isHealthy(secondary) ? secondary : primary);
    });
  }

  #isHealthy({ HealthCheckId = '' }: RecordSet): boolean {
    const check = this.#checks.get(HealthCheckId);
    return !check || check.isPassingInDns !== check.isInverted;
  }

  #probe(check: Check): void {
    const { clock, history, delays, web } = this.#world;
    const { host, path, isInverted } = check;
    const status = web?.get({ host, path, address: checkerAddress }) ?? 0;
    const isPassing = status >= 200 && status < 400;
    if (isPassing === check.passes) return;
    check.passes = isPassing;
    const propagate = (): void => {
      check.isPassingInDns = isPassing;
      const detail = { host, path, isHealthy: isPassing !== isInverted };
      history.append({ kind: 'effect', name: 'route53:HealthChanged', detail });
    };
    if (delays.healthCheck) clock.after(delays.healthCheck, propagate);
    else propagate();
  }
}
