import { isAboutOutage, isMoveOfClients } from '../readings/pages.ts';
import { type Finding, formatStoryTime, type Story } from '../story.ts';

/** The copy of a datastore never has an outage, and clients are never moved to it. */
export const copyHasNoClients = (story: Story): readonly Finding[] =>
  story.pages.flatMap((page) => {
    const { at, subject } = page;
    const words = isAboutOutage(page) ? 'outage at' : isMoveOfClients(page) && 'CLIENTS MOVED';
    return story.isCopy && words
      ? { kind: `a page says "${words}"`, text: `"${subject}" at ${formatStoryTime(story, at)}` }
      : [];
  });
