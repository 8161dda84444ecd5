import * as z from 'zod';

/**
 * What the orchestrator may do without people. `auto` promotes. `approve` asks people first. `observe` only decides and
 * reports. `off` does not even start.
 */
export const Automation = z.enum(['auto', 'approve', 'observe', 'off']);
export type Automation = z.infer<typeof Automation>;

/** How often `Probe` checks the caches. This decides how soon an outage is noticed, and what the metrics cost. */
export const Profile = z.enum(['fast', 'economy']);
export type Profile = z.infer<typeof Profile>;

/**
 * Seconds between two checks of `Probe`, which is also the period of its metrics. `fast` needs high-resolution
 * metrics.
 */
export const probeIntervalSeconds: Readonly<Record<Profile, number>> = { fast: 10, economy: 60 };

/**
 * The smallest `lossLimit`, in seconds: three intervals of `Probe`. A heartbeat may be one interval old when it is
 * read, or two if the check in between is lost. A slow call or a dark primary adds to that. With a smaller limit, one
 * such fault would be enough to ask people.
 */
export const minLossLimitSeconds: Readonly<Record<Profile, number>> = {
  fast: 3 * probeIntervalSeconds.fast,
  economy: 3 * probeIntervalSeconds.economy,
};

const seconds = (min: number, max: number) => z.number().int().min(min).max(max);

/** When a Region is promoted, and when people are asked first. All times are seconds: see config-input.ts. */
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
