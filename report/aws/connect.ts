import type { Deployment } from '../../functions/contract/deployment.ts';
import type { WithServices } from '../../functions/contract/ecs-services.ts';
import type { Region } from '../../functions/contract/region.ts';

/** Creates an SDK client for a Region. The caller controls the credentials, timeouts and endpoint. */
export type ReportClientFactory = <Client extends { destroy: () => void }>(
  Constructor: new (config: { readonly region: string }) => Client,
  region: Region,
) => Client;

/** The datastore whose runs are read. */
export interface ReportedDatastore {
  readonly connect: ReportClientFactory;
  readonly deployment: Deployment;
  readonly datastore: string;
  /** Every Region that may have a member of the datastore, and therefore a journal. */
  readonly regions: readonly Region[];
  readonly ecsServices?: WithServices['ecsServices'];
}

/** The datastore in one of its Regions. */
export type DatastoreRegion = Pick<ReportedDatastore, 'connect' | 'deployment' | 'datastore'> & {
  readonly region: Region;
};

export interface TimeWindow {
  readonly from: number;
  readonly to: number;
}
