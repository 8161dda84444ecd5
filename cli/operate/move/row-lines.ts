import { isDeepStrictEqual } from 'node:util';
import type { SuggestedCommand } from '../../../functions/backups/situation/commands.ts';
import { getRating } from '../../../functions/contract/advice.ts';
import type { Session } from '../../aws/session.ts';
import { formatForTerminal } from '../../output/format-advice.ts';
import { formatNotes } from '../../output/notes.ts';
import type { Line, Piece } from '../../output/text.ts';
import { formatSuggestions, listRowNotes, listRowSuggestions } from '../restore-batch/notes.ts';
import type { MoveRow } from './move-row.ts';

/** The parts that the plan and the result of a move have in common. Every function in this file is pure. */

export const formatSummaryCell = ({ summary, ok, hasWarnings, outcome }: MoveRow): Piece => ({
  text: summary,
  style: ok ? (outcome === 'unchanged' ? undefined : hasWarnings ? 'warn' : 'good') : 'bad',
});

/** Formats each distinct note once, after a blank line. */
export const formatRowNotes = (session: Session, rows: readonly MoveRow[]): readonly Line[] => {
  const lines = formatNotes(
    rows,
    (row) =>
      listRowNotes(session, row).flatMap((note) => {
        const { severity = row.ok ? 'warning' : 'blocker', summary = note } = getRating(note) ?? {};
        return severity === 'detail' ? [] : { severity, text: summary };
      }),
    session,
  );
  return lines.length > 0 ? ['', ...lines] : [];
};

/** Formats the rows' suggestions, followed by the command that continues the move, unless one of them has it. */
export const formatNextSteps = (
  session: Session,
  rows: readonly MoveRow[],
  retry: SuggestedCommand | undefined,
): readonly Line[] => {
  const suggestions = listRowSuggestions(session, rows);
  const isNew = retry && !suggestions.some(([, command]) => isDeepStrictEqual(command, retry[1]));
  return formatSuggestions(session, isNew ? [...suggestions, retry] : suggestions);
};

export const toRowJson = (session: Session, row: MoveRow) => ({
  name: row.name,
  method: row.kind === 'datastore' ? 'switchover' : 'backup',
  outcome: row.outcome,
  ok: row.ok,
  from: row.from,
  cluster: row.move?.to.id,
  ...row.copy,
  notes: listRowNotes(session, row).map((note) => formatForTerminal(session, note)),
});
