import { command } from '../config/options.ts';

export const explain = command('explain', {
  summary: 'show the runbook entry for a term in a page',
  description:
    'Prints the runbook section for a problem, guard, error, alarm, subject prefix or link. You can also look up runbook headings and glossary terms. Case and punctuation are ignored. If you omit the name, gdf lists all names.\n\nThe command works offline, without credentials or a configuration. It reads the runbook that ships with gdf, not your copy. Commands are printed verbatim so that you can paste them. With --json, it prints a list of entries with `name`, `kind`, `title`, `link` and, if you specify a name, `text`.',
  examples: [
    'gdf explain TooFewConfirmations',
    'gdf explain break glass',
    'gdf explain HELD',
    'gdf explain failover-sessions-primary-down',
    'gdf explain docs/runbook.md#a-request-for-approval',
  ],
})
  .argument('[name...]', 'the term as it appears in the page')
  .action(async (words, options) =>
    (await import('../inspect/explain/explain.ts')).explain(words.join(' ').trim(), options),
  );
