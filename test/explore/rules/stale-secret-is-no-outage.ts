import { isA } from '../events.ts';
import { isAboutOutage } from '../readings/pages.ts';
import { type Finding, formatStoryTime, type Story, snapshotsBetween } from '../story.ts';

/**
 * A stale secret in a datastore's standby is not paged as an outage. This is certain only while nothing else has
 * happened. A primary with a stale secret cannot tell whether clients can write, so it may page.
 */
export const staleSecretIsNoOutage = (story: Story): readonly Finding[] =>
  (story.isCache ? [] : story.pages.filter(isAboutOutage)).flatMap(({ at, subject }) => {
    const events = story.events.filter((event) => event.at <= at);
    const staleRegions = events.flatMap((event) => (isA(event, 'staleSecret') ? [event.region] : []));
    const isPrimaryHealthy = snapshotsBetween(story, story.beganAt, at).every(
      ({ writer, down }) => down.length === 0 && !staleRegions.includes(writer),
    );
    if (events.length === 0 || staleRegions.length < events.length || !isPrimaryHealthy) return [];
    const text = `only a standby's secret is stale, and "${subject}" is paged at ${formatStoryTime(story, at)}`;
    return { kind: 'it is paged as one', at, text };
  });
