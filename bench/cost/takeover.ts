import { prices, sum, type Usage } from '../prices.ts';
import { minutesPerMonth } from '../usage.ts';

/**
 * The monthly usage that `dns.takeover` adds for each datastore. The takeover Region reads the flag every minute and
 * writes the canary every hour. While the flag is not raised, the health checkers get a 403, which is free for requests
 * from outside the account. https://docs.aws.amazon.com/AmazonS3/latest/userguide/ErrorCodeBilling.html
 */
export const additionalTakeover: Usage = {
  healthCheck: 1,
  objectRead: minutesPerMonth,
  objectWrite: minutesPerMonth / 60,
};

/**
 * All datastores in a takeover Region share the canary's health check. Together, its checkers send a request about
 * every 2 s. https://docs.aws.amazon.com/Route53/latest/DeveloperGuide/health-checks-creating-values.html
 */
export const firstTakeover: Usage = sum(additionalTakeover, { healthCheck: 1, objectRead: minutesPerMonth * 30 });

export const takeoverNote = `If Route 53 does not treat S3 as an AWS endpoint, each health check costs US$ ${prices.outsideHealthCheck.usd - prices.healthCheck.usd} more.`;
