import { type Advice, withStatement } from '../../contract/advice.ts';
import type { Statement } from '../../contract/statement.ts';
import { formatTime, formatUpperBound } from '../../shared/time.ts';

/** Formats a duration for a sentence and keeps its numeric value for programs. */
export const formatTaggedDuration = (code: Statement['code'], ms: number): Advice =>
  withStatement(code, formatUpperBound(ms), ms);

/** Formats a time of day for a sentence and keeps its numeric value for programs. */
export const formatTaggedTime = (code: Statement['code'], at: number | string): Advice =>
  withStatement(code, formatTime(at), new Date(at).getTime());
