import { h, type JSX } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { toSentence } from '../../functions/shared/sentence.ts';
import type { Figure, Report } from '../contract.ts';
import { formatClockTime, formatDateAndTime } from '../format.ts';
import { list, nonBreaking, section } from './elements.ts';
import { renderPlots } from './plot.ts';
import {
  renderChecksSection,
  renderDecisionSection,
  renderLossSection,
  renderOperatorsSection,
  renderPublishedSection,
  renderRunsSection,
} from './sections.ts';
import { renderStagesSection } from './stages.ts';
import { style } from './style.ts';
import { renderTimeline } from './timeline.ts';

/** Renders the report as a self-contained HTML file without scripts. All text is escaped. Pure. */
export const renderReportHtml = (report: Report): string => `<!doctype html>\n${renderToString(renderPage(report))}\n`;

const renderPage = (report: Report): JSX.Element =>
  h(
    'html',
    { lang: 'en' },
    h(
      'head',
      null,
      h('meta', { charSet: 'utf-8' }),
      h('meta', { name: 'viewport', content: 'width=device-width, initial-scale=1' }),
      h('meta', { name: 'color-scheme', content: 'light dark' }),
      h('link', { rel: 'icon', href: 'data:,' }),
      h('title', null, `${getHeading(report)}: ${report.datastore}, ${report.origin.at.slice(0, 10)}`),
      h('style', { dangerouslySetInnerHTML: { __html: style } }),
    ),
    h('body', null, renderRibbon(report), h('main', null, renderHeader(report), renderSections(report))),
  );

const rehearsalLabels = {
  drill: {
    label: 'Drill',
    note: 'AWS was simulated, but the Redis servers were real. No production systems were affected.',
  },
  sandbox: {
    label: 'Sandbox',
    note: 'This run took place in a simulated AWS environment. No production systems were affected.',
  },
} as const;

/** A rehearsal is labelled in the heading, because the heading is often all that gets forwarded. */
const getHeading = ({ rehearsal, verdict }: Report): string =>
  rehearsal ? `${rehearsalLabels[rehearsal].label}: ${verdict.headline}` : verdict.headline;

/**
 * The ribbon stays visible on screen and on every printed page, so that an excerpt cannot be mistaken for a real AWS
 * run.
 */
const renderRibbon = ({ rehearsal }: Report): JSX.Element | undefined =>
  rehearsal && h('aside', { class: 'ribbon' }, `${rehearsalLabels[rehearsal].label}: AWS was simulated`);

const renderHeader = (report: Report): JSX.Element => {
  const { verdict, figures, kind, datastore, origin, rehearsal } = report;
  return h(
    'header',
    { class: verdict.mark },
    h(
      'p',
      { class: 'soft' },
      `Report of a ${kind} · ${datastore} · `,
      h('span', { class: 'name' }, formatDateAndTime(origin.at)),
    ),
    h('h1', null, nonBreaking(getHeading(report))),
    rehearsal && h('p', { class: 'soft' }, rehearsalLabels[rehearsal].note),
    verdict.sentences.map((text) => h('p', null, nonBreaking(text))),
    figures.length > 0 && h('dl', null, figures.map(renderTile)),
  );
};

const renderTile = ({ name, besides, ...first }: Figure): JSX.Element =>
  h(
    'div',
    { class: besides && 'double' },
    h('dt', null, name),
    [first, ...(besides ? [besides] : [])].map(({ value, note }) =>
      h('dd', null, h('strong', null, nonBreaking(value)), note && h('small', null, note)),
    ),
  );

const renderSections = (report: Report): readonly (JSX.Element | false | undefined)[] => [
  renderStagesSection(report),
  renderChecksSection('Game day criteria', report.criteria),
  section(
    'What happened',
    report.happenings.length > 0 && [
      h(
        'p',
        { class: 'soft' },
        `Times are relative to ${report.origin.what}, at ${formatClockTime(report.origin.at)}.`,
      ),
      renderTimeline(report),
    ],
    renderPlots(report),
  ),
  renderLossSection(report),
  renderDecisionSection(report),
  renderOperatorsSection(report),
  renderPublishedSection(report),
  renderChecksSection('What the drill checked', report.checks),
  section('What was simulated', list(report.simulated)),
  section('What could not be read', list(report.unread.map(toSentence))),
  renderRunsSection(report),
];
