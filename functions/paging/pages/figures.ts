import { type Advice, stating } from '../../contract/advice.ts';
import type { Statement } from '../../contract/statement.ts';
import { inSeconds, timeOf } from '../../shared/time.ts';

/** Formats a duration for a sentence and keeps its numeric value for programs. */
export const statedSeconds = (code: Statement['code'], ms: number): Advice => stating(code, inSeconds(ms), ms);

/** Formats a time of day for a sentence and keeps its numeric value for programs. */
export const statedTime = (code: Statement['code'], at: number | string): Advice =>
  stating(code, timeOf(at), new Date(at).getTime());
