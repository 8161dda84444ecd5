import type { Advice } from '../../functions/contract/advice.ts';
import { composePage } from '../../functions/paging/pages/compose.ts';
import { commandOf } from '../../functions/paging/pages/gdf-command.ts';
import type { Page } from '../../functions/paging/pages/page.ts';
import { type Reader, typedIn, whereToRead } from '../audience.ts';
import type { Session } from '../session.ts';
import type { Line } from '../text.ts';

/** Formats a page for the terminal, showing its requests as gdf commands. Pure. */
export const pageLines = (given: Page, session: Reader & Pick<Session, 'config'>): readonly Line[] => {
  const page = composePage(given, session.config);
  const { line, denial, todo, details = [], requests = [], commands, execution } = page;
  // Users also paste commands that appear inside sentences. Without the session's options, a sandbox command would go
  // to AWS.
  const shown = (text: Advice): string => typedIn(session, text);
  const offer = (why: Advice, command: Advice): string[] => ['', `${shown(why)}:`, `  ${shown(command)}`];
  const facts = [...page.facts, ...details];
  return [
    { text: line, style: 'strong', of: page },
    ...[...denial, todo].map((text) => ({ text: shown(text), style: 'strong' as const })),
    '',
    ...facts.map(shown),
    ...requests.flatMap((request) => offer(request.why, commandOf(request))),
    ...commands.flatMap(({ why, gdf, command }) => offer(why, gdf || command)),
    '',
    ...(execution === undefined ? [] : [{ text: `Execution: ${execution}`, style: 'dim' as const }]),
    { text: `Runbook: ${page.about.map((each) => whereToRead(session.config, each)).join(', ')}`, style: 'dim' },
  ];
};
