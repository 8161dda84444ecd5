import { withFullStop } from '../../../functions/shared/sentence.ts';
import { formatDateTime, formatDuration } from '../../../functions/shared/time.ts';
import { terminal } from '../../output/terminal.ts';
import { warning } from '../../output/text.ts';
import { UsageError } from '../../output/usage-error.ts';
import type { MoveRow } from './move-row.ts';
import type { MoveRequest } from './request.ts';

/** The questions that `--yes` does not answer, because it was typed before anyone knew what would be lost. */

/** Whether the user agrees to publish the clusters that an earlier command created. */
export const mayUseEarlierCopies = (request: MoveRequest, rows: readonly MoveRow[]): Promise<boolean> => {
  const copies = rows.flatMap(({ move, copy }) =>
    move && copy
      ? `${move.to.id} is from an earlier restore, with the data as of ${formatDateTime(copy.dataFrom)} (${formatDuration(Date.now() - Date.parse(copy.dataFrom))} ago).`
      : [],
  );
  const loss = request.writersStopped
    ? 'No writes have been counted since then, and gdf counts again at the cutover.'
    : 'With this data, any writes since then will be lost.';
  return ask([...copies, loss], {
    request,
    choices: 'to use this data, or anything else to decline',
  });
};

/** Whether the user accepts the risks that would block the cutovers of these caches. */
export const askToAccept = async (request: MoveRequest, rows: readonly MoveRow[]): Promise<boolean> => {
  const risks = rows.flatMap(({ cutover }) => cutover?.obstacles.map(withFullStop) ?? []);
  if (request.accept) terminal.printMessage(...risks.map((risk) => warning(`Accepted: ${risk}`)));
  const facts = [
    ...risks,
    'A copy has fewer keys if they expire within minutes. Continue only if clients can do without them.',
  ];
  return request.accept ?? ask(facts, { request, choices: 'to continue' });
};

/** Without a terminal, the answer is no. */
const ask = async (
  facts: readonly string[],
  { request: { region }, choices }: { readonly request: MoveRequest; readonly choices: string },
): Promise<boolean> => {
  terminal.printMessage('', ...facts.map(warning));
  try {
    return (await terminal.ask(`Type ${region} ${choices}: `)) === region;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    if (!process.stdin.isTTY) terminal.printMessage('This needs a confirmation in a terminal. --yes does not give it.');
    return false;
  }
};
