import type { Entry } from '../../sandbox/history.ts';
import type { World } from '../../sandbox/world.ts';

/** Reads what the sandbox records from now on. */
export const watch = (world: World) => {
  const start = world.history.entries.length;
  const entries = (kind: Entry['kind']): Entry[] =>
    world.history.entries.slice(start).filter((entry) => entry.kind === kind);
  const effects = (...names: string[]): Entry[] => entries('effect').filter(({ name }) => names.includes(name));
  const text = (entry: Entry, member: string): string => String(entry.detail?.[member] ?? '');
  return {
    /** Promotions that ElastiCache accepted, even if the caller got no response. */
    promotions: () => effects('elasticache:promotion-accepted').map(({ region }) => region),
    promotionCalls: () => entries('call').filter(({ name }) => name === 'elasticache:FailoverGlobalReplicationGroup'),
    /** All changes that affect clients or caches. */
    changes: () =>
      entries('effect')
        .filter(({ name }) => /^(elasticache|ssm|route53):/.test(name))
        .map(({ name, region }) => `${name} ${region}`),
    pages: () => entries('page').map((page) => ({ subject: text(page, 'subject'), message: text(page, 'message') })),
    subjects: () => entries('page').map((page) => text(page, 'subject')),
    /** ARNs of the executions that were started. */
    started: () => [
      ...new Set(
        entries('execution')
          .filter(({ name }) => name === 'RUNNING')
          .map((entry) => executionArn(text(entry, 'arn'), text(entry, 'execution'))),
      ),
    ],
  };
};

const executionArn = (stateMachineArn: string, name: string): string =>
  `${stateMachineArn.replace(':stateMachine:', ':execution:')}:${name}`;
