import { type Advice, advice, partsOf } from '../../contract/advice.ts';
import { isObserved } from '../../contract/availability.ts';
import type { Config } from '../../contract/config.ts';
import type { PageCommand } from '../../contract/message.ts';
import type { Page } from '../../contract/page.ts';
import { protectedCaches } from '../../contract/protected-caches.ts';
import { onDenial } from '../../shared/denial.ts';
import { isStillPaused, leadOf } from '../lead/lead.ts';
import { lowerFirst, loweringCommands } from '../lead/too-few-replicas.ts';

export type Caches = Pick<Config, 'datastores' | 'backups'>;

/** A page with all its words. Only printing follows. */
export interface ComposedPage extends Page {
  /** Line 1. */
  readonly line: string;
  /** The policy that denied a call. It comes before advice that cannot work meanwhile. */
  readonly denial: readonly string[];
  readonly todo: Advice;
  readonly commands: readonly PageCommand[];
}

/** Gives a page its lead and its caveats: for the pager, and for the terminal. Pure. */
export const composePage = (page: Page, config: Caches): ComposedPage => {
  const { kind, datastore, region, about, details = [], commands = [] } = page;
  const [, cache] = protectedCaches(config).find(([name]) => name === datastore) ?? [];
  const lead = leadOf({ ...page, todos: page.todo === undefined ? [] : [page.todo] }, cache);
  const { clients, line, todo } = lead;
  const { refusal = isObserved(clients) ? clients.refusal : undefined } = page;
  const lacksReplicas = kind !== 'over' && refusal === 'NOREPLICAS';
  return {
    ...page,
    ...(isStillPaused(page) && { headline: page.headline ?? 'but a game day pauses writes' }),
    clients,
    line,
    denial: onDenial([...page.facts, ...details]),
    todo: lacksReplicas ? lowerFirst(todo, about) : todo,
    facts: [...lead.moreTodos, ...lead.warnings, ...warningsOfListed(page, config), ...page.facts, ...lead.notes],
    commands: [...(lacksReplicas ? loweringCommands(region) : []), ...commands],
  };
};

/** Each warning about the caches that a page lists, once. It names them unless it applies to all. */
const warningsOfListed = (page: Page, config: Caches): readonly Advice[] => {
  const listed = protectedCaches(config).filter(([name]) => page.caches?.includes(name));
  const found = listed.flatMap(([name, cache]) => leadOf(page, cache).warnings.map((warning) => ({ name, warning })));
  return [...Map.groupBy(found, ({ warning }) => JSON.stringify(partsOf(warning))).values()].flatMap((same) => {
    const prefix = same.length < listed.length ? `${same.map(({ name }) => name).join(', ')}: ` : '';
    return same.slice(0, 1).map(({ warning }) => advice`${prefix}${warning}`);
  });
};
