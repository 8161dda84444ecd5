import { type Advice, print } from '../../../functions/contract/advice.ts';
import { unnamedDeployment } from '../../../functions/contract/deployment.ts';
import type { PageCommand, PageRequest, Purpose } from '../../../functions/contract/message.ts';
import type { Page } from '../../../functions/contract/page.ts';
import { toGdfCommand } from '../../../functions/paging/pages/gdf-command.ts';
import { ofPage } from './pages.ts';
import { type ProductOutput, type Quotation, type Reading, reading, wrapOutput } from './reading.ts';

/** A command that a page offers. */
export interface Offer extends ProductOutput {
  readonly why: Quotation;
  /** The gdf command without `--deployment`, which the stage supplies. */
  readonly line: string | undefined;
  /** The Regions that gdf or the AWS CLI would call. */
  readonly calls: readonly string[];
}

export const offerOf = (offer: PageRequest | PageCommand): Offer => {
  const forms: readonly Advice[] = 'input' in offer ? [toGdfCommand(offer)] : [offer.gdf ?? '', offer.command];
  const commands = forms.map((form) => print(unnamedDeployment, form)).filter((form) => /^(gdf|aws) /.test(form));
  const why = print(unnamedDeployment, offer.label);
  return {
    ...wrapOutput({ text: why, offer }),
    why,
    line: commands.find((each) => each.startsWith('gdf ')),
    calls: commands.flatMap((each) => /--region (\S+)/.exec(each)?.[1] ?? []),
  };
};

const offersOf = (page: Page): readonly Offer[] => {
  const { requests = [], commands = [] } = page;
  return [...requests.flatMap((request) => [...(request.prerequisites ?? []), request]), ...commands].map(offerOf);
};

export const offersIn = reading('an offered command', ({ page }) => (page ? offersOf(page) : []));

export const offersToGdf = reading('an offered command of gdf', ({ page, shown = [] }) =>
  [page ?? [], shown.filter((each): each is Page => 'clients' in each).slice(-1)]
    .flat()
    .flatMap(offersOf)
    .flatMap(({ line, ...offer }) => (line === undefined ? [] : { ...offer, line: filledIn(line) })),
);

const filledIn = (line: string): string => line.replace('YOUR NAME', 'ada').replace('YOUR REASON', 'as the page says');

/**
 * The datastore runs that an operator can start in the console. An approval request includes its input as a command.
 */
export const runsIn = ofPage(
  'an offered run',
  ({ region, requests = [], commands = [] }): readonly Pick<PageRequest, 'region' | 'input'>[] => [
    ...requests.filter(({ input }) => 'datastore' in input),
    ...commands.flatMap(({ command }) =>
      typeof command === 'string' && command.startsWith('{') ? { region, input: JSON.parse(command) } : [],
    ),
  ],
);

/** The caches that a grouped page offers to restore. The page has an input for each of them, and marks the others. */
export const restorableIn = ofPage('the caches that a grouped page offers to restore', ({ caches, commands = [] }) =>
  caches?.filter((cache) =>
    commands.some(({ command }) => print(unnamedDeployment, command).includes(JSON.stringify({ cache }))),
  ),
);

export const isFor = (purpose: Purpose): Reading<boolean> =>
  reading(`an offer to ${purpose}`, ({ offer }) => offer?.purpose === purpose);

export const isForLater = reading('an offer for later', ({ offer }) => offer?.condition === 'once');
export const isConditional = reading('an offer with a condition', ({ offer }) => offer?.condition === 'if');

/** The offer applies only if this Region is not the primary. */
export const successorIn = reading('an offer to replace a successor', ({ offer }) => offer?.successor);

/** The Region that would publish itself if the automation switch allowed it. */
export const forbiddenIn = ofPage('a publication that the switch forbids', (page) =>
  offersOf(page).some(({ line }) => line?.startsWith('gdf resume'))
    ? page.requests?.find(({ purpose }) => purpose === 'PointClients')?.region
    : undefined,
);
