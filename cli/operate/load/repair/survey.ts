import { getSlotForKey, slotCount } from '../../../../functions/redis/hash-tags.ts';
import { UsageError } from '../../../output/usage-error.ts';
import { type RdbFile, readKeys } from '../files.ts';
import { createFileInspector, type Inspection, maxInspectedBytes } from '../inspect-files.ts';
import type { RdbKey } from '../rdb/parser.ts';
import type { Source } from '../request.ts';
import { isInternalKey } from '../selection.ts';

export interface Survey extends Inspection {
  /** Whether a repair has saved the files. */
  readonly isUndo: boolean;
}

/**
 * Verifies the files of a repair, and finds their queues, before the cache is asked for any value. Throws `UsageError`
 * unless they are those of one backup, or those of an undo.
 */
export const surveyFiles = async ({ files, backup }: Source, onBytes: (count: number) => void): Promise<Survey> => {
  const [inspector, claimSlot] = [createFileInspector(), createSlotRegister()];
  const undoFiles: RdbFile[] = [];
  for (const file of files) {
    const { undo } = await readKeys(file, {
      verifiesChecksum: true,
      getMaxKeptBytes: () => maxInspectedBytes,
      onKeys: async (keys, summary) => {
        // Every saved key was chosen for the repair, so none is left out as a queue's.
        if (summary.undo !== undefined) return;
        for (const key of keys) {
          inspector.inspect(key);
          if (!backup && files.length > 1) claimSlot(key, file);
        }
      },
      onBytes,
    });
    if (undo !== undefined) undoFiles.push(file);
  }
  const [undoFile, other] = [undoFiles[0], files.find((file) => !undoFiles.includes(file))];
  if (undoFile && other)
    throw new UsageError(`--file: ${undoFile.name} undoes a repair, but ${other.name} does not: load them separately`);
  return { ...inspector.finish(), isUndo: undoFile !== undefined };
};

/** Local files that share a slot may share a key, and each would overwrite it in turn. */
const createSlotRegister = (): ((key: RdbKey, file: RdbFile) => void) => {
  const owners = new Array<RdbFile | undefined>(slotCount);
  return ({ name }, file) => {
    // ElastiCache has its timestamp in every shard.
    if (isInternalKey(name)) return;
    const slot = getSlotForKey(name);
    const owner = owners[slot] ?? file;
    if (owner !== file)
      throw new UsageError(
        `--file: ${owner.name} and ${file.name} are not shards of one backup, so they may have the same key: with --overwrite, list only one backup's files`,
      );
    owners[slot] = file;
  };
};
