import * as z from 'zod';
import { parseJson } from '../functions/contract/parse-json.ts';
import type { Region } from '../functions/contract/region.ts';
import { dayMs } from '../functions/shared/time.ts';
import type { ReportedDatastore } from './aws/connect.ts';
import { type Note, readNotes } from './aws/read-notes.ts';
import { describeReadError } from './failure.ts';

/**
 * A run from its Region's journal. The journal keeps runs that moved the primary indefinitely, and other runs for 90
 * days.
 */
export interface PastRun {
  readonly run: string;
  readonly region: Region;
  readonly workflow: Note['workflow'];
  /** Milliseconds since the Unix epoch. */
  readonly endedAt: number;
  readonly outcome: string;
  readonly reason: string;
  /** Whether the run made a change, failed, or evaluated a game day. */
  readonly isSignificant: boolean;
  /** The full content of the journal record. */
  readonly rawRecord: unknown;
}

export interface PastRuns {
  /** Most recent first. */
  readonly runs: readonly PastRun[];
  /** The journals that could not be read, with the reason. */
  readonly readErrors: readonly string[];
}

/** Reads the runs from the journals of all Regions that respond. If none responds, rejects with the first failure. */
export const readHistory = async ({
  connect,
  deployment,
  datastore,
  regions,
}: ReportedDatastore): Promise<PastRuns> => {
  const results = await Promise.all(
    regions.map(async (region) => {
      try {
        const notes = await readNotes({ connect, deployment, datastore, region });
        return { runs: notes.map((note) => toPastRun(note, region)), unread: [], error: undefined };
      } catch (error) {
        return { runs: [], unread: [`the journal in ${region}: ${describeReadError(error)}`], error };
      }
    }),
  );
  const failures = results.filter(({ unread }) => unread.length > 0);
  if (failures.length === regions.length) throw failures[0]?.error;
  return {
    runs: results.flatMap(({ runs }) => runs).sort((a, b) => b.endedAt - a.endedAt),
    readErrors: results.flatMap(({ unread }) => unread),
  };
};

/** The record of a run or game day that ended with a result. For a failed run, the record is the text of its page. */
const ResultRecord = z.object({
  outcome: z.string().optional(),
  verdict: z.string().optional(),
  reason: z.string(),
  closedAt: z.iso.datetime(),
});

const significantOutcomes = ['lossless', 'lossy', 'separated', 'adopted', 'passed', 'failed', 'restored', 'published'];
const retentionMs = 90 * dayMs;

const toPastRun = ({ run, workflow, text, expiresAt = 0 }: Note, region: Region): PastRun => {
  const journalRecord = parseJson(text);
  const result = ResultRecord.safeParse(journalRecord).data;
  const outcome = result?.outcome ?? result?.verdict ?? 'failed';
  return {
    run,
    region,
    workflow,
    outcome,
    rawRecord: journalRecord,
    endedAt: result ? Date.parse(result.closedAt) : expiresAt * 1000 - retentionMs,
    reason: result?.reason ?? text.split('\n', 1).join(),
    isSignificant: significantOutcomes.includes(outcome),
  };
};
