import * as z from 'zod';

/**
 * What the orchestrator may do without an operator. `auto` promotes. `approve` requests approval first. `observe` only
 * decides and reports. `off` does not start a run.
 */
export const Automation = z.enum(['auto', 'approve', 'observe', 'off']);
export type Automation = z.infer<typeof Automation>;

/**
 * How often `Probe` checks the caches. This determines how quickly an outage is detected, and how much the metrics
 * cost.
 */
export const Profile = z.enum(['fast', 'economy']);
export type Profile = z.infer<typeof Profile>;

/**
 * The interval between `Probe` checks in seconds, which is also the period of its metrics. `fast` requires
 * high-resolution metrics.
 */
export const probeIntervalSeconds: Readonly<Record<Profile, number>> = { fast: 10, economy: 60 };

/**
 * The minimum `lossLimit`, in seconds: three `Probe` intervals. A heartbeat may be one interval old when it is read, or
 * two if a check was missed. A slow call or an unreachable primary adds to that. With a lower limit, a single such
 * fault would force an approval request.
 */
export const minLossLimitSeconds: Readonly<Record<Profile, number>> = {
  fast: 3 * probeIntervalSeconds.fast,
  economy: 3 * probeIntervalSeconds.economy,
};

const seconds = (min: number, max: number) => z.number().int().min(min).max(max);

/** Controls when a Region is promoted, and when approval is required. All times are in seconds. See config-input.ts. */
export const Policy = z.strictObject({
  automation: Automation.default('approve'),
  persistence: seconds(1, 3600).default(120),
  grace: seconds(0, 3600).default(180),
  lossLimit: seconds(1, 3600).default(minLossLimitSeconds.economy),
  cooldown: seconds(0, 7 * 86_400).default(3600),
  approval: seconds(60, 86_400).default(900),
  promotion: seconds(10, 3600).default(300),
  freeze: seconds(10, 900).default(180),
  separation: z.enum(['never', 'approve']).default('never'),
  poll: seconds(1, 60).default(5),
});
export type Policy = z.infer<typeof Policy>;
