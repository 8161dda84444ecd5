import { type Advice, advice, adviceParts } from '../../contract/advice.ts';
import { isObserved } from '../../contract/availability.ts';
import type { Config } from '../../contract/config.ts';
import type { PageCommand } from '../../contract/message.ts';
import type { Page } from '../../contract/page.ts';
import { protectedCaches } from '../../contract/protected-caches.ts';
import { denialLines } from '../../shared/denial.ts';
import { buildLead, isStillPaused } from '../lead/lead.ts';
import { addMinReplicasAdvice, minReplicasCommands } from '../lead/too-few-replicas.ts';

export type Caches = Pick<Config, 'datastores' | 'backups'>;

/** A page with its final wording, ready to be rendered. */
export interface ComposedPage extends Page {
  /** The first line. */
  readonly line: string;
  /** The policy that denied a call. It is printed before the advice, which cannot work until the denial is fixed. */
  readonly denial: readonly string[];
  readonly todo: Advice;
  readonly commands: readonly PageCommand[];
}

/** Adds the opening lines and caveats to a page, for both the pager and the terminal. Pure. */
export const composePage = (page: Page, config: Caches): ComposedPage => {
  const { kind, datastore, region, about, details = [], commands = [] } = page;
  const [, cache] = protectedCaches(config).find(([name]) => name === datastore) ?? [];
  const lead = buildLead({ ...page, todos: page.todo === undefined ? [] : [page.todo] }, cache);
  const { clients, line, todo } = lead;
  const { refusal = isObserved(clients) ? clients.refusal : undefined } = page;
  const lacksReplicas = kind !== 'over' && refusal === 'NOREPLICAS';
  return {
    ...page,
    ...(isStillPaused(page) && { headline: page.headline ?? 'game day still pausing writes' }),
    clients,
    line,
    denial: denialLines([...page.facts, ...details]),
    todo: lacksReplicas ? addMinReplicasAdvice(todo, about) : todo,
    facts: [...lead.moreTodos, ...lead.warnings, ...listCacheWarnings(page, config), ...page.facts, ...lead.notes],
    commands: [...(lacksReplicas ? minReplicasCommands(region) : []), ...commands],
  };
};

/**
 * Returns each warning about the page's caches once, prefixed with the cache names unless it applies to all of them.
 */
const listCacheWarnings = (page: Page, config: Caches): readonly Advice[] => {
  const listed = protectedCaches(config).filter(([name]) => page.caches?.includes(name));
  const found = listed.flatMap(([name, cache]) =>
    buildLead(page, cache).warnings.map((warning) => ({ name, warning })),
  );
  return [...Map.groupBy(found, ({ warning }) => JSON.stringify(adviceParts(warning))).values()].flatMap((same) => {
    const prefix = same.length < listed.length ? `${same.map(({ name }) => name).join(', ')}: ` : '';
    return same.slice(0, 1).map(({ warning }) => advice`${prefix}${warning}`);
  });
};
