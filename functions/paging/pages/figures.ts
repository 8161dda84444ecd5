import { type Advice, stating } from '../../contract/advice.ts';
import type { Statement } from '../../contract/statement.ts';
import { inSeconds, timeOf } from '../../shared/time.ts';

/** A duration in a sentence, which stays a number for programs. */
export const statedSeconds = (code: Statement['code'], ms: number): Advice => stating(code, inSeconds(ms), ms);

/** The same for a time of day. */
export const statedTime = (code: Statement['code'], at: number | string): Advice =>
  stating(code, timeOf(at), new Date(at).getTime());
