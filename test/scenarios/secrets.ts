import type { Scenario, Stage } from '../stage/stage.ts';
import { failOverPrimary, losePrimary, minute, staysFor } from './moves.ts';

const shape = 'secret';

/** Makes every node of a Region's cache refuse every command with this error. Undefined ends it. */
const refuse = ({ caches }: Stage, region: string, error: string | undefined): void =>
  caches.nemesis.refuse({ ...caches.clusterIn(region), nodes: 'all' }, error);

const secretOf = (password: string): string => JSON.stringify({ username: 'failover', password });

/** Caches that need a password. The password must not appear in any log, page or parameter. */
export const secrets: readonly Scenario[] = [
  {
    name: 'secret-in-a-loss',
    about: 'The caches require a password, and the primary Region goes down: the secondary is promoted and published.',
    shape,
    play: failOverPrimary,
    expect: { promotions: 1, primary: 'us-west-2', movedWithin: 10 * minute },
  },
  {
    name: 'secret-with-a-forged-parameter',
    about:
      'Someone writes a foreign host without TLS into the parameters, also while the APIs of ElastiCache fail: no function sends the password there.',
    shape,
    play: async (stage) => {
      const record = stage.see.published(stage.primary);
      const forge = async (): Promise<void> => {
        const forged = JSON.stringify({ ...record, primary: 'cache.example.org', tls: false });
        for (const region of stage.regions)
          await stage.people.putParameter(region, '/failover/sessions/endpoint', forged);
        await staysFor(stage, 3 * minute);
      };
      await forge();
      const repair = stage.faults.add({ service: 'elasticache', callers: 'functions' }, { kind: '500-before' });
      await forge();
      repair();
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'secret-echoed-by-the-cache',
    about:
      'During a temporary outage, the secondary cache rejects AUTH and echoes the password: nothing is promoted, and the password is not exposed.',
    shape,
    play: async (stage) => {
      const { preferred, primary, caches } = stage;
      refuse(
        stage,
        preferred,
        `ERR unknown command 'AUTH', with args beginning with: 'failover' '${caches.password}' `,
      );
      await staysFor(stage, 3 * minute);
      losePrimary(stage);
      await staysFor(stage, 5 * minute);
      stage.network.heal(primary);
      await stage.advance(2 * minute);
      refuse(stage, preferred, undefined);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'secret-changed-in-the-caches-first',
    about:
      'The caches get a new password minutes before the secrets do: nothing is promoted. Then the primary Region is lost: there is one promotion.',
    shape,
    play: async (stage) => {
      const { regions, caches, people } = stage;
      const next = `${caches.password}-next`;
      for (const region of regions) caches.nemesis.changePassword(caches.clusterIn(region), next);
      await staysFor(stage, 5 * minute);
      for (const region of regions) people.putSecret(region, secretOf(next));
      await staysFor(stage, 5 * minute);
      await failOverPrimary(stage);
    },
    expect: { promotions: 1, primary: 'us-west-2' },
  },
  {
    name: 'secret-that-is-no-json',
    about:
      'During a temporary outage, someone stores truncated JSON: errors do not quote the password that it contains.',
    shape,
    play: async (stage) => {
      const { preferred, primary, caches, people } = stage;
      people.putSecret(preferred, `{"password": "${caches.password}"`);
      await staysFor(stage, 3 * minute);
      losePrimary(stage);
      await staysFor(stage, 5 * minute);
      stage.network.heal(primary);
      people.putSecret(preferred, secretOf(caches.password ?? ''));
      await stage.advance(3 * minute);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
  {
    name: 'secret-unreadable-in-a-loss',
    about:
      'Secrets Manager in the secondary Region fails when the primary goes down: the local cache cannot be read, so nothing is promoted.',
    shape,
    play: async (stage) => {
      const site = { service: 'secretsmanager', callers: 'functions', region: stage.preferred } as const;
      const repair = stage.faults.add(site, { kind: '500-before' });
      losePrimary(stage);
      await staysFor(stage, 6 * minute);
      repair();
      stage.network.heal(stage.primary);
    },
    expect: { promotions: 0, primary: 'us-east-1' },
  },
];
