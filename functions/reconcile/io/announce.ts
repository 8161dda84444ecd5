import { findings } from '../../problems/catalogue.ts';
import type { Problem } from '../../problems/problem.ts';
import { announcementIn, whyUnannounced } from '../../publication/announcement.ts';
import { announce } from '../../publication/io/announce.ts';
import { valueIfAnswered } from '../../shared/call-result.ts';
import { mayAct } from '../../state/automation-switch.ts';
import { takesWrites } from '../../state/own-region.ts';
import { doAllAnswer } from '../../state/roles.ts';
import type { Planned, ReconcilePorts } from '../pass.ts';
import { isUndisputed } from '../plan-primary.ts';

/**
 * Keeps the key in this Region's cache equal to the parameter, and returns the problem that is left. A cache that still
 * takes writes after a separation gets the key too, which keeps new clients away from that cache. Never rejects.
 */
export const keepAnnounced = async (ports: ReconcilePorts, planned: Planned): Promise<Problem | undefined> => {
  const { action, observation } = planned;
  const found = announcementIn(observation.touch);
  if (action.kind !== 'settled' || !action.parameter || !found || !takesWrites(observation)) return undefined;
  const published = action.parameter.epoch;
  const { announcement, awaited } = await announce(ports, observation, {
    cache: { member: valueIfAnswered(observation.member) },
    found,
    published,
    isCertain: mayAct(observation.automation) && doAllAnswer(observation) && isUndisputed(planned),
  });
  const detail = whyUnannounced(announcement, published);
  if (detail === undefined) return undefined;
  if (awaited.length === 0) return { reason: 'PrimaryNotAnnounced', detail };
  return {
    reason: 'PrimaryNotAnnounced',
    detail: `${detail}, because the deployment in ${awaited.join(' and ')} lacks announcePrimary`,
    todo: findings.DeploymentsDiffer.todo,
    afterMs: findings.DeploymentsDiffer.afterMs,
  };
};
