import { expect, test } from '@jest/globals';
import { formatBatchNoteLines } from '../../cli/operate/restore-batch/notes.ts';
import { renderLine } from '../../cli/output/text.ts';
import { formatUntestedWarning } from '../../functions/backups/checks/restore-test-status.ts';
import { configOf } from '../simulation/assembly/shapes.ts';

/** The notes for two caches that have the same names as their clusters. */
const notesOf = (noteOf: (name: string) => string) =>
  formatBatchNoteLines(
    { config: configOf('seven'), flags: '', awsFlags: '' },
    ['carts', 'search'].map((name) => Object({ name, sourceId: name, ok: true, notes: [noteOf(name)] })),
  )
    .map((line) => renderLine(line, false))
    .join('\n');

test('notes about clusters are merged, but a note about an unproven cache keeps its name', () => {
  expect(notesOf((id) => `${id} is not responding.`)).toContain('carts, search:\n  The old cluster is not responding.');
  expect(notesOf(formatUntestedWarning)).toMatch(/carts is unproven.*search is unproven/s);
});

test('an ECS service that is named after its cache is not mistaken for the cluster', () =>
  expect(notesOf((name) => `production/${name} has no tasks.`)).toMatch(/production\/carts.*production\/search/s));

test.each(['The backup has N keys, none of which have a TTL.', 'The restored cluster holds N keys.'])(
  '"%s" is shown only for zero keys',
  (note) => {
    expect(notesOf(() => note.replace('N', '100'))).toBe('');
    expect(notesOf(() => note.replace('N', '0'))).toContain(' 0 keys');
  },
);
