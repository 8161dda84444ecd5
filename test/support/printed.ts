import { type Advice, print } from '../../functions/contract/advice.ts';
import { unnamedDeployment } from '../../functions/contract/deployment.ts';
import { type Message, type Page, renderPage } from '../../functions/paging/pages/page.ts';

/** Advice as the deployment without a name prints it. */
export const printed = (text: Advice = ''): string => print(unnamedDeployment, text);

/** A page as that deployment sends it. */
export const messageOf = (page: Page): Message => renderPage(page, unnamedDeployment);

/** A matcher for advice, by its printed words. */
export const saying = (words: string | RegExp): { asymmetricMatch: (text: Advice) => boolean } => ({
  asymmetricMatch: (text) => (typeof words === 'string' ? printed(text).includes(words) : words.test(printed(text))),
});
