import type { PublishedEndpoint } from '../contract/published-endpoint.ts';
import { type Observation, valueIfAnswered } from '../domain/readings.ts';
import type { Ports } from '../ports.ts';
import { plainCopiesLag } from '../publication/plain-copies.ts';

/** This Region's record, if its plain copies say something else. Undefined if all is well. Changes nothing. */
export const recordAheadOfCopies = async (
  { parameters }: Pick<Ports, 'parameters'>,
  { here, datastore, published }: Observation,
): Promise<PublishedEndpoint | undefined> => {
  const record = valueIfAnswered(published.get(here));
  return record && (await plainCopiesLag(parameters, { here, datastore, record })) ? record : undefined;
};
