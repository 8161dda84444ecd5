import { runbookPath } from '../contract/names.ts';

/**
 * A link to the runbook section with that heading. Guards, failures and differences have sections with their names. The
 * anchor follows the rules of GitHub. Pure.
 */
export const runbookSection = (heading: string): string =>
  `${runbookPath}#${heading
    .toLowerCase()
    .replace(/[^a-z0-9 _-]/g, '')
    .replaceAll(' ', '-')}`;

/** The section on all failures that our error catalogue does not name. */
export const anotherError = 'Another error';

/** The section on what people must do after a separation. */
export const rebuilding = 'Rebuild after a separation';

/** Replaces the repository path in the runbook links of a text by the address where people open the runbook. Pure. */
export const withRunbookUrl = (runbook: string, text: string): string =>
  text.replaceAll(`${runbookPath}#`, () => `${runbook}#`);
