import { type Advice, advice, statementsIn } from '../../contract/advice.ts';
import type { Config } from '../../contract/config.ts';
import {
  hasServices,
  regionsWithServices,
  serviceName,
  servicesOf,
  type WithServices,
} from '../../contract/ecs-services.ts';
import type { Page, PageKind } from '../../contract/page.ts';
import { protectedCaches } from '../../contract/protected-caches.ts';
import { noHelpLine, noServiceLine } from '../../health/service-reach.ts';
import { gdfCommand } from './gdf-command.ts';
import { clientsLine } from './lines.ts';

/** A run knows that the cache takes writes. Only `Restart` knows when an application has followed. */
export const onlyAfterRestart =
  'The listed ECS services follow a new host only after their restart, which takes minutes.';

const movesOfDatastores: readonly PageKind[] = ['failedOver', 'degraded', 'switchedOver', 'separated', 'adopted'];
const moves: readonly PageKind[] = [...movesOfDatastores, 'restored', 'ledTo'];

/** Adds what is left for the applications to every kind of page that reports or plans a move. Pure. */
export const withApplications = (page: Page, config: Config): Page => {
  const [name, cache] = protectedCaches(config).find(([each]) => each === page.datastore) ?? [];
  const adding = (...facts: readonly Advice[]): Page => ({ ...page, facts: [...page.facts, ...facts] });
  const byHand = movesOfDatastores.includes(page.kind) ? [restartByHand(cache)] : [];
  if (name === undefined || !cache || !hasServices(cache)) return adding(...byHand);

  const status = gdfCommand('status', name);
  const to = page.region;
  if (page.kind === 'dryRun' || page.kind === 'question') {
    // The dry run of a restore warns by itself, because it knows which Region is silent.
    const warning = Object.hasOwn(config.datastores, name) ? (noHelpLine(cache, { to }) ?? []) : [];
    return adding(
      `A new host would restart these ECS services, which takes minutes: ${listOf(cache)}.`,
      ...[warning].flat(),
    );
  }
  if (!isMove(page))
    return page.kind === 'over' && page.outage !== undefined
      ? adding(advice`To see whether the listed ECS services follow: ${status}`)
      : page;
  const caveat = (moves.includes(page.kind) && noServiceLine(cache, { to })) || onlyAfterRestart;
  return {
    ...adding(
      `A new host restarts these ECS services: ${listOf(cache)}.`,
      advice`Each Region then pages when its services follow, or when one is stuck. To see them: ${status}`,
      ...byHand,
    ),
    clients: { ...page.clients, line: `${clientsLine(page.clients)} ${caveat}` },
  };
};

const isMove = ({ kind, todo, facts }: Page): boolean =>
  moves.includes(kind) || [todo, ...facts].flatMap(statementsIn).some(({ code }) => code === 'Moved');

const restartByHand = (cache: WithServices | undefined): string =>
  `Restart the ${cache && hasServices(cache) ? 'other ' : ''}applications that do not follow the endpoint by themselves.`;

const listOf = (cache: WithServices): string =>
  regionsWithServices(cache)
    .map((region) => `${servicesOf(cache, region).map(serviceName).join(', ')} in ${region}`)
    .join('; ');
