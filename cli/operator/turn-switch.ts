import { DeleteParameterCommand, SSMClient } from '@aws-sdk/client-ssm';
import { isNamed } from '../../functions/aws/given.ts';
import { parameters } from '../../functions/aws/parameters.ts';
import { names } from '../../functions/contract/names.ts';
import type { Switch } from '../../functions/contract/operator-parameters.ts';
import type { Region } from '../../functions/contract/region.ts';
import type { CallResult } from '../../functions/ports.ts';
import { attempt } from '../../functions/shared/call-result.ts';
import type { InForce } from '../../functions/state/automation-switch.ts';
import { automationInForce, describeSwitch } from '../../functions/state/automation-switch.ts';
import { membersNamed, type Named, theDatastore } from '../datastores.ts';
import { explain } from '../failure.ts';
import { interruptible } from '../interruptible.ts';
import { type Connection, openSession, type Session } from '../session.ts';
import { terminal } from '../terminal.ts';
import { columns } from '../text.ts';

interface Turned {
  readonly region: Region;
  readonly isDone: boolean;
  readonly says: string;
  readonly inForce: InForce | undefined;
}

/**
 * Writes or deletes the switch of a datastore in every member Region, and reads it back. Returns the exit status: 1
 * unless it is in force in all of them.
 */
export const turnSwitch = async (
  connection: Connection & { readonly region?: string | undefined },
  { name, to }: { readonly name: string; readonly to: Switch | undefined },
): Promise<number> => {
  const session = await openSession(connection);
  const named = theDatastore(session.config, name);
  const regions = membersNamed(named, connection.region);
  const turned = await interruptible(
    `The switch may have been turned in some Regions already: see gdf status ${name}${session.flags}`,
    () => Promise.all(regions.map((region) => turnIn(session, { region, named, to }))),
  );
  if (connection.output === 'json') terminal.printData(turned);
  else
    terminal.print(
      ...columns(
        turned.map(({ region, isDone, says }) => [
          region,
          { text: says, style: isDone ? ('good' as const) : ('bad' as const) },
        ]),
      ),
    );
  if (turned.every(({ isDone }) => isDone)) return 0;
  terminal.say(
    'Not every Region was reached: remove the cause, or wait until they answer. Then run the same command again.',
  );
  return 1;
};

const turnIn = async (
  session: Session,
  {
    region,
    named: [name, datastore],
    to,
  }: { readonly region: Region; readonly named: Named; readonly to: Switch | undefined },
): Promise<Turned> => {
  const parameter = names.switchParameter(name);
  const port = parameters(session.world(region));
  const written = await session.inTime(
    region,
    attempt(() => write(session, { region, parameter, to })),
  );
  const read = written.outcome === 'answered' ? await session.inTime(region, port.read(region, parameter)) : written;
  if (read.outcome !== 'answered')
    return { region, isDone: false, says: whyNot(session, region, read), inForce: undefined };
  const inForce = automationInForce(datastore.policy.automation, { read, now: new Date() });
  const isDone = to === undefined ? read.value === undefined : inForce.automation === to.automation;
  return { region, isDone, says: `automation is ${describeSwitch(inForce)}`, inForce };
};

const write = async (
  session: Session,
  { region, parameter, to }: { readonly region: Region; readonly parameter: string; readonly to: Switch | undefined },
): Promise<void> => {
  if (to) {
    await parameters(session.world(region)).write(parameter, JSON.stringify(to));
    return;
  }
  try {
    await session.connect(SSMClient, region).send(new DeleteParameterCommand({ Name: parameter }));
  } catch (error) {
    if (!isNamed(error, 'ParameterNotFound')) throw error;
  }
};

const whyNot = (
  session: Session,
  region: Region,
  look: Exclude<CallResult<unknown>, { outcome: 'answered' }>,
): string =>
  look.outcome === 'dark'
    ? 'does not answer: whether the switch was turned there is not known'
    : explain(look.detail, session.place(region));
