import { parameters } from '../../functions/aws/parameters.ts';
import { names } from '../../functions/contract/names.ts';
import type { Acknowledgement } from '../../functions/contract/operator-parameters.ts';
import { attempt, valueIfAnswered } from '../../functions/shared/call-result.ts';
import { readPublishedIn } from '../../functions/state/io/read-published.ts';
import { highestOf } from '../../functions/state/published-record.ts';
import { theDatastore } from '../datastores.ts';
import { denialsAmong, explain } from '../failure.ts';
import { interruptible } from '../interruptible.ts';
import { refuseBadCredentials } from '../refuse-bad-credentials.ts';
import { type Connection, openSession } from '../session.ts';
import { terminal } from '../terminal.ts';
import { columns } from '../text.ts';
import { UsageError } from '../usage-error.ts';

/**
 * Acknowledges the published promotion in each Region that may take over next. Returns the exit status: 1 unless all of
 * them have stored the acknowledgement.
 */
export const acknowledgePromotion = async (
  connection: Connection,
  { name, ...words }: Pick<Acknowledgement, 'by' | 'reason'> & { readonly name: string },
): Promise<number> => {
  const session = await openSession(connection);
  const [datastore, { replicationGroups }] = theDatastore(session.config, name);
  const regions = Object.keys(replicationGroups);
  const portOf = (region: string) => parameters(session.world(region));
  const published = await Promise.all(
    regions.map((region) => session.inTime(region, readPublishedIn({ parameters: portOf(region) }, { region, name }))),
  );
  const record = highestOf(published.map(valueIfAnswered));
  if (!record) {
    refuseBadCredentials(
      session,
      published.map((look, index) => [regions[index] ?? '', look] as const),
    );
    const [denial] = published.flatMap((look, index) => denialsAmong([look], session.place(regions[index] ?? '')));
    throw new UsageError(
      `nothing that ${datastore} publishes can be read: ${denial ?? 'try again once a Region answers'}`,
    );
  }
  const { epoch, promotedAt, primaryRegion } = record;
  if (promotedAt === undefined)
    throw new UsageError(`${datastore} was never promoted: there is nothing to acknowledge`);
  const value = JSON.stringify({ epoch: epoch.counter, region: epoch.region, promotedAt, ...words });
  const others = regions.filter((region) => region !== primaryRegion);
  const written = await interruptible(`The cooldown may be over already in ${others.join(' or ')}.`, () =>
    Promise.all(
      others.map(async (region) => {
        const write = attempt(() => portOf(region).write(names.acknowledgedParameter(datastore), value));
        return { region, look: await session.inTime(region, write) };
      }),
    ),
  );
  const isDone = written.every(({ look }) => look.outcome === 'answered');
  if (connection.output === 'json') {
    terminal.printData(written.map(({ region, look }) => ({ region, acknowledged: look.outcome === 'answered' })));
    return isDone ? 0 : 1;
  }
  terminal.print(`The failover at ${promotedAt} was right, says ${words.by}:`);
  terminal.print(
    ...columns(
      written.map(({ region, look }) => [
        region,
        look.outcome === 'answered'
          ? { text: 'its cooldown is over', style: 'good' }
          : { text: `did not confirm it: ${explain(look.detail, session.place(region))}`, style: 'bad' },
      ]),
    ),
  );
  return isDone ? 0 : 1;
};
