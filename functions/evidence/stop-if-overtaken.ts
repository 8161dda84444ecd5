import { PlanChanged } from '../contract/errors.ts';
import type { Region } from '../contract/region.ts';
import { overtakenBy, rivalsOf } from '../domain/overtaken.ts';
import type { Observation } from '../domain/readings.ts';
import type { Ports } from '../ports.ts';
import { readPublishedIn } from './read-published.ts';

/**
 * The last reading of the other Regions that could take over, right before the epoch is accepted. While people answer
 * in this Region, a person may promote another one, or the preferred Region may promote itself. Throws `PlanChanged` if
 * another Region was faster. A dark Region costs its own short deadline. With two members, there is no Region to ask.
 */
export const stopIfOvertaken = async (
  ports: Pick<Ports, 'topology' | 'parameters'>,
  { observation, from }: { observation: Observation; from: Region },
): Promise<void> => {
  const { name, datastore } = observation;
  await Promise.all(
    rivalsOf(observation, from).map(async (rival) => {
      const [group, published] = await Promise.all([
        ports.topology.readGroup(rival, datastore.globalReplicationGroupId),
        readPublishedIn(ports, { region: rival, name }),
      ]);
      const overtaken = overtakenBy(observation, { rival, from, word: { group, published } });
      if (overtaken) throw new PlanChanged(`another Region was faster: ${overtaken}`);
    }),
  );
};
