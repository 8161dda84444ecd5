import { functions } from '../aws/functions.ts';
import { journal } from '../aws/journal.ts';
import { parameters } from '../aws/parameters.ts';
import { secrets } from '../aws/secrets.ts';
import { topology } from '../aws/topology.ts';
import type { ParametersPublished } from '../contract/execution.ts';
import { StepInput } from '../contract/run-state.ts';
import type { Settings } from '../contract/settings.ts';
import { toLambdaHandler } from '../middleware/lambda-handler.ts';
import { clock, log } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import type { Ports } from '../ports.ts';
import { announcePublication } from '../publication/io/announce.ts';
import { buildPrimaryParameter } from '../publication/io/local-parameter.ts';
import { publishParameter } from '../publication/io/parameter.ts';
import { listRegionsToTrigger, triggerReconcile } from '../publication/io/trigger-reconcile.ts';
import { valueOrUndefined } from '../shared/call-result.ts';
import { readOwnIntent, throwIfRunSwitchedOff } from '../state/io/preconditions.ts';
import { readRegionParameter } from '../state/io/read-published.ts';
import { throwIfRedriven } from '../state/lock.ts';
import { getDatastore } from '../state/observation.ts';

type HandlerPorts = Pick<Ports, 'clock' | 'functions' | 'journal' | 'log' | 'parameters' | 'secrets' | 'topology'>;

/**
 * Task state `PublishParameters`: publishes this Region's endpoint with the run's epoch in Parameter Store and, with
 * `announcePrimary`, in its cache. It then asks `Reconcile` in the other Regions to copy the parameter. Safe to retry,
 * which the `NudgeRegions` state does.
 */
export const publishParameters =
  (ports: HandlerPorts, { config, region: localRegion }: Settings) =>
  async ({ state: { run, assessment }, redrive }: StepInput): Promise<ParametersPublished> => {
    throwIfRedriven({ run, redrive });
    const datastore = getDatastore(config, run.datastore);
    const [intent, local] = await Promise.all([
      readOwnIntent(ports, run),
      readRegionParameter(ports, { region: localRegion, name: run.datastore }),
      throwIfRunSwitchedOff(ports, { localRegion, run, datastore }),
    ]);
    const previous = valueOrUndefined(local);
    const parameter = await buildPrimaryParameter(ports, {
      localRegion,
      name: run.datastore,
      datastore,
      intent,
      previous,
    });
    const version = await publishParameter(ports, { localRegion, datastore, parameter, preservesEdits: true });
    const { publishedAt = ports.clock.now().toISOString() } = intent;
    const regions = listRegionsToTrigger({ localRegion, datastore }, assessment?.evidence);
    const [triggeredRegions] = await Promise.all([
      ports.journal
        .recordProgress(run.datastore, intent.epoch, { publishedAt })
        .then(() => triggerReconcile(ports, { regions, datastore: run.datastore })),
      announcePublication(ports, { localRegion, name: run.datastore, datastore }, parameter),
    ]);
    return { record: parameter, version, nudged: triggeredRegions };
  };

export const publishParametersStep = step(
  StepInput,
  { clock, functions, journal, log, parameters, secrets, topology },
  publishParameters,
);
export const handler = toLambdaHandler(publishParametersStep);
