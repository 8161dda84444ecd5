import { expect, test } from '@jest/globals';
import { throwIfConfigurationDiffers } from '../../../../functions/reconcile/io/deployment-guard.ts';
import { judged } from '../../../support/edits.ts';
import { answered, recordOf } from '../../../support/readings.ts';
import { east, memberView, sessions, west } from '../../../support/sessions.ts';

/** us-east-1 is about to publish itself, and us-west-2 is published with this host and this deployment. */
const publish = (host: string | undefined, deployment: string): Promise<void> => {
  const ports = {
    topology: { readMember: async () => answered(memberView(west, 'PRIMARY')) },
    functions: { getDeploymentId: async () => deployment },
  };
  const turn = { settings: { deployment: 'new/1' }, datastore: sessions };
  const theirs = recordOf(west, 7, host === undefined ? {} : { primary: host });
  return throwIfConfigurationDiffers(ports as never, turn as never, judged({ localRegion: east, theirs }));
};

test('a Region waits while another one publishes the cluster of another configuration', async () => {
  await expect(publish('old-cluster.example', 'old/1')).rejects.toThrow('until both Regions are deployed');
});

test('a forged host, a different code version, or a manual promotion does not make a Region wait', async () => {
  await expect(publish('forged.example', 'new/2')).resolves.toBeUndefined();
  await expect(publish(undefined, 'old/1')).resolves.toBeUndefined();
});
