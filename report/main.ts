import { sanitiseLine } from '../functions/contract/sanitise-line.ts';
import { composeReport } from './compose/report.ts';
import { Report } from './contract.ts';
import { renderReportHtml } from './html/page.ts';
import type { Source } from './source.ts';

/**
 * Builds a run's report as data and as a single HTML file that shows the data. `readSource` reads the input. Pure: the
 * same source always produces the same report.
 */
export const buildReport = (source: Source): { readonly html: string; readonly json: Report } => {
  const json = Report.parse(JSON.parse(JSON.stringify(composeReport(source)), sanitise));
  return { html: renderReportHtml(json), json };
};

/** Removes characters that hide or reorder text, because names and reasons come from users and other services. */
const sanitise = (_: string, value: unknown): unknown => (typeof value === 'string' ? sanitiseLine(value) : value);
