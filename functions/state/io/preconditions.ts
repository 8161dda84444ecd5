import type { Datastore } from '../../contract/config.ts';
import { ClaimLost, PublicationFailed, SwitchedOff } from '../../contract/errors.ts';
import type { Run } from '../../contract/execution.ts';
import type { Incident, Intent } from '../../contract/journal.ts';
import type { Region } from '../../contract/region.ts';
import type { Ports } from '../../ports.ts';
import type { CallResult, Parameter } from '../../views.ts';
import { describeSwitch, getEffectiveAutomation, mayAct } from '../automation-switch.ts';
import type { DatastoreContext } from '../observation.ts';

/**
 * Reads the automation switch, and stops an automatic run that is no longer allowed to make changes. A run that an
 * operator started continues. If Parameter Store does not respond, this throws `PublicationFailed` so that the step is
 * retried, because the problem may be brief.
 */
export const throwIfRunSwitchedOff = async (
  ports: Pick<Ports, 'parameters' | 'clock'>,
  { localRegion, run, datastore }: { localRegion: Region; run: Run; datastore: Datastore },
): Promise<void> => {
  if (run.trigger !== 'automatic') return;
  const switchRead = await ports.parameters.readSwitch(localRegion, run.datastore);
  if (switchRead.outcome !== 'answered')
    throw new PublicationFailed(`the automation switch for ${run.datastore} could not be read: ${switchRead.detail}`);
  throwIfOff(switchRead, { name: run.datastore, datastore, now: ports.clock.now() });
};

/** Reads the automation switch, and throws `SwitchedOff` if automatic changes are not allowed. */
export const requireAutomationOn = async (
  { parameters, clock }: Pick<Ports, 'parameters' | 'clock'>,
  { localRegion, name, datastore }: DatastoreContext,
): Promise<void> => {
  const switchRead = await parameters.readSwitch(localRegion, name);
  throwIfOff(switchRead, { name, datastore, now: clock.now() });
};

const throwIfOff = (
  switchRead: CallResult<Parameter | undefined>,
  { name, datastore, now }: { name: string; datastore: Datastore; now: Date },
): void => {
  const effectiveMode = getEffectiveAutomation(datastore.policy.automation, { read: switchRead, now });
  if (!mayAct(effectiveMode.automation))
    throw new SwitchedOff(`the automation switch for ${name} is ${describeSwitch(effectiveMode)}`);
};

/**
 * Returns this run's intent. Throws `ClaimLost` if the run no longer holds the lock, so that a stale run stops before
 * its next change.
 */
export const requireOwnIntent = ({ datastore, intent, claim: lock }: Incident, { execution }: Run): Intent => {
  if (intent?.owner === execution.id && lock?.owner === execution.id) return intent;
  throw new ClaimLost(`${lock?.owner ?? 'no run'} now holds the lock on ${datastore}`);
};

/** Like `requireOwnIntent`, but reads the current journal first. */
export const readOwnIntent = async ({ journal }: Pick<Ports, 'journal'>, run: Run): Promise<Intent> =>
  requireOwnIntent(await journal.readIncident(run.datastore), run);
