import { parameters } from '../../functions/aws/parameters.ts';
import { names } from '../../functions/contract/names.ts';
import type { Acknowledgement } from '../../functions/contract/operator-parameters.ts';
import { attempt, valueIfAnswered } from '../../functions/shared/call-result.ts';
import { readPublishedIn } from '../../functions/state/io/read-published.ts';
import { highestOf } from '../../functions/state/published-parameter.ts';
import { theDatastore } from '../datastores.ts';
import { explain, refusalsAmong } from '../failure.ts';
import { interruptible } from '../interruptible.ts';
import { refuseBadCredentials } from '../refuse-bad-credentials.ts';
import { type Connection, openSession } from '../session.ts';
import { terminal } from '../terminal.ts';
import { columns } from '../text.ts';
import { timeText } from '../time-text.ts';
import { UsageError } from '../usage-error.ts';

/**
 * Acknowledges the published promotion in each Region that may take over next. Returns the exit status: 1 unless all of
 * them have stored the acknowledgement.
 */
export const acknowledgePromotion = async (
  connection: Connection & { readonly dryRun?: true | undefined },
  { name, ...statement }: Pick<Acknowledgement, 'by' | 'reason'> & { readonly name: string },
): Promise<number> => {
  const session = await openSession(connection);
  const [datastore, { replicationGroups }] = theDatastore(session.config, name);
  const regions = Object.keys(replicationGroups);
  const portOf = (region: string) => parameters(session.world(region));
  const published = await Promise.all(
    regions.map((region) => session.inTime(region, readPublishedIn({ parameters: portOf(region) }, { region, name }))),
  );
  const lead = highestOf(published.map(valueIfAnswered));
  if (!lead) {
    refuseBadCredentials(
      session,
      published.map((read, index) => [regions[index] ?? '', read] as const),
    );
    const [refusal] = published.flatMap((read, index) => refusalsAmong([read], session.place(regions[index] ?? '')));
    throw new UsageError(
      published.every(({ outcome }) => outcome === 'answered')
        ? `${datastore} has no parameter yet: there is nothing to acknowledge`
        : `the parameter of ${datastore} cannot be read in any Region: ${refusal ?? 'try again when a Region answers'}`,
    );
  }
  const { epoch, promotedAt, primaryRegion } = lead;
  if (promotedAt === undefined)
    throw new UsageError(`the primary of ${datastore} does not come from a failover: there is nothing to acknowledge`);
  const value = JSON.stringify({ epoch: epoch.counter, region: epoch.region, promotedAt, ...statement });
  const others = regions.filter((region) => region !== primaryRegion);
  const failover = `the failover to ${primaryRegion} at ${timeText(promotedAt, Date.now())}`;
  if (connection.dryRun) {
    if (connection.output === 'json') terminal.printData(others.map((region) => ({ region, acknowledged: false })));
    else terminal.print(`This would acknowledge ${failover}, and end its cooldown in ${others.join(' and ')}.`);
    terminal.say('This was a dry run. Nothing changed.');
    return 0;
  }
  const written = await interruptible(`The cooldown may be over already in ${others.join(' or ')}.`, () =>
    Promise.all(
      others.map(async (region) => {
        const write = attempt(() => portOf(region).write(names.acknowledgedParameter(datastore), value));
        return { region, result: await session.inTime(region, write) };
      }),
    ),
  );
  const isDone = written.every(({ result }) => result.outcome === 'answered');
  if (connection.output === 'json') {
    terminal.printData(written.map(({ region, result }) => ({ region, acknowledged: result.outcome === 'answered' })));
    return isDone ? 0 : 1;
  }
  terminal.print(`${statement.by} acknowledges ${failover}.`);
  terminal.print(
    ...columns(
      written.map(({ region, result }) => [
        region,
        result.outcome === 'answered'
          ? { text: 'the cooldown is over', style: 'good' }
          : { text: `the change is not confirmed: ${explain(result.detail, session.place(region))}`, style: 'bad' },
      ]),
    ),
  );
  return isDone ? 0 : 1;
};
