import { type Availability, isObserved, type Verdict } from '../../../functions/contract/availability.ts';
import { areAnyStranded } from '../../../functions/publication/dns-lines.ts';
import { ofPage } from './pages.ts';
import { type Content, reading } from './reading.ts';

/** Who can write, by the first line of a page or of gdf. */

/** What a verdict says of the cache now, and whether it excepts clients of DNS. */
const observed = (verdict: Verdict): Availability => {
  if (!isObserved(verdict)) return { state: 'unknown', detail: 'it was not observed' };
  const exceptsDns = verdict.groups?.some(({ kind, state }) => kind === 'dns' && state !== 'served');
  return exceptsDns && !verdict.isDoubtful ? { ...verdict, isDnsUnknown: true } : verdict;
};

const ofVerdict = <Value>(name: string, read: (clients: Availability) => Value) =>
  ofPage(name, ({ clients }) => read(observed(clients)));

const canWrite = ({ state, isDoubtful, isDnsUnknown }: Availability): boolean =>
  state === 'served' && (!isDoubtful || isDnsUnknown === true);

/** The cache accepts writes, and the page excepts no clients of DNS. It may except those of some parameters. */
export const saysServed = ofVerdict('"served"', (clients) =>
  canWrite(clients) && !clients.isDnsUnknown && !areAnyStranded(clients.dns) ? clients : undefined,
);

/** At least the clients that read all parameters can write. */
export const saysCanWrite = ofVerdict('"can write"', (clients) => canWrite(clients) && !clients.isHighestMisleading);

/** The Region whose cluster is said to take the writes. */
export const writerIn = ofVerdict('the Region that takes writes', ({ writer }) => writer);

/** With `where`, it speaks only of the clients in that Region. */
export const saysUnserved = ofVerdict('"cannot write"', (clients) =>
  clients.state === 'unserved' ? clients : undefined,
);

export const saysUnknown = ofVerdict('"not known"', ({ state }) => state === 'unknown');

const verdictsIn = ({ shown = [] }: Content): readonly Availability[] =>
  shown.map((each) => observed('clients' in each ? each.clients : each));

export const showsUnserved = reading('gdf says "cannot write"', (content) =>
  verdictsIn(content).some(({ state, where }) => state === 'unserved' && where === undefined),
);

/** gdf says that clients can write, or that those of other Regions may. */
export const showsWrites = reading('gdf says "can write"', (content) =>
  verdictsIn(content).some((verdict) => canWrite(verdict) || verdict.where !== undefined),
);
