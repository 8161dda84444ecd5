import type * as z from 'zod';
import { journal } from '../aws/journal.ts';
import { parameters } from '../aws/parameters.ts';
import { topology } from '../aws/topology.ts';
import { InvalidRequest } from '../contract/errors.ts';
import { awayOf, type GameDay, GameDayRequest, OpenGameDayInput } from '../contract/game-day.ts';
import { names } from '../contract/names.ts';
import { problems } from '../contract/problems.ts';
import type { Settings } from '../contract/settings.ts';
import { whyNoGameDay } from '../game-day/verdict.ts';
import { deployed } from '../middleware/deployed.ts';
import { clock } from '../middleware/runtime.ts';
import { step } from '../middleware/step.ts';
import type { Ports } from '../ports.ts';
import { hourMs, minuteMs } from '../shared/time.ts';
import { automationInForce } from '../state/automation-switch.ts';
import { datastoreOf } from '../state/observation.ts';

/**
 * How long a game day may last in addition to the soak. This is enough for two moves with several attempts, and for the
 * test of the alarm path.
 */
const maxExtraMs = 2 * hourMs;

/**
 * Task state `OpenGameDay`: checks the request, and whether a game day may begin now. Changes nothing; may be retried.
 */
export const openGameDay =
  (ports: Pick<Ports, 'clock' | 'journal' | 'parameters' | 'topology'>, { config, region }: Settings) =>
  async ({ request, execution }: z.infer<typeof OpenGameDayInput>): Promise<GameDay> => {
    const parsed = GameDayRequest.safeParse(request);
    if (!parsed.success) {
      const fields = Object.keys(GameDayRequest.shape).join(', ');
      throw new InvalidRequest(`${problems(parsed.error, 'the input')}; known fields: ${fields}`);
    }
    const asked = parsed.data;
    const datastore = datastoreOf(config, asked.datastore);
    const away = awayOf(datastore);
    if (!datastore.gameDays || away === undefined)
      throw new InvalidRequest(`datastore: ${asked.datastore} has no gameDays in failover.config.ts`);
    if (away !== region) throw new InvalidRequest(`datastore: game days of ${asked.datastore} are started in ${away}`);

    const { home } = datastore.gameDays;
    const soak = asked.soak ?? datastore.gameDays.soak;
    const [group, atHome, incident, memory, read] = await Promise.all([
      ports.topology.readGroup(region, datastore.globalReplicationGroupId),
      ports.topology.readGroup(home, datastore.globalReplicationGroupId),
      ports.journal.readIncident(asked.datastore),
      ports.journal.readReconcile(asked.datastore),
      ports.parameters.read(region, names.switchParameter(asked.datastore)),
    ]);
    const now = ports.clock.now();
    const inForce = automationInForce(datastore.policy.automation, { read, now });
    const held = whyNoGameDay({ home, group, atHome, incident, inForce, obstacles: memory?.obstacles ?? [] });
    return {
      ...asked,
      soak,
      home,
      away,
      execution,
      openedAt: now.toISOString(),
      endsAt: new Date(now.getTime() + soak * minuteMs + maxExtraMs).toISOString(),
      ...(held !== undefined && { held }),
    };
  };

export const openGameDayStep = step(OpenGameDayInput, { clock, journal, parameters, topology }, openGameDay);
export const handler = deployed(openGameDayStep);
