import { warnOnConfigDrift } from '../../aws/deployed.ts';
import { openSession } from '../../aws/session.ts';
import { toServicesJson } from '../../inspect/services/service-status.ts';
import { assertInteractive } from '../../output/prompts.ts';
import { terminal } from '../../output/terminal.ts';
import { execute } from './execute.ts';
import type { GroupMove } from './move-row.ts';
import { planAll } from './plan-all.ts';
import { type MoveRequest, selectCaches } from './request.ts';
import type { MoveEnd } from './result-lines.ts';
import { review } from './review.ts';
import { toRowJson } from './row-lines.ts';

/**
 * Moves datastores and backed-up caches to one Region with regular runs, so that their services restart once. No state
 * is stored, and a repeated command continues from whatever it finds. Returns the exit status.
 */
export const moveTogether = async (request: MoveRequest): Promise<number> => {
  assertInteractive(request.yes ?? request.dryRun);
  const session = await openSession(request);
  const names = selectCaches(session.config, request);
  const groupMove = { session, request };
  terminal.printMessage('Performing dry runs, which do not change anything:');
  const [rows] = await Promise.all([planAll(groupMove, names), warnOnConfigDrift(session, request.region)]);
  const reviewed = await review(groupMove, rows);
  return printEnd(groupMove, 'outcome' in reviewed ? reviewed : await execute(groupMove, reviewed));
};

const printEnd = ({ session, request }: GroupMove, { outcome, rows, services, lines, summary }: MoveEnd): number => {
  const isSuccess = outcome === 'moved' || outcome === 'planned';
  const isJson = session.output === 'json';
  const print = isJson ? terminal.printMessage : terminal.print;
  print(...lines, '', { text: summary, style: isSuccess ? 'strong' : 'bad' });
  if (isJson)
    terminal.printData({
      summary,
      outcome,
      region: request.region,
      caches: rows.map((row) => toRowJson(session, row)),
      services: toServicesJson(services?.map(({ isCutOff: _, needsTasks: __, ...service }) => service)),
    });
  return isSuccess ? 0 : 1;
};
