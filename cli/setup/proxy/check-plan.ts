import { isIPv4 } from 'node:net';
import { DatastoreName, Region } from '../../../functions/contract/region.ts';
import { UsageError } from '../../output/usage-error.ts';
import type { Member, ProxyPlan } from './plan.ts';

/**
 * Throws `UsageError` unless each value is a single plain word. In haproxy.cfg, a space or line break would inject an
 * option such as `verify none`. Pure.
 */
export const checkPlan = ({ datastore, members, nameserver, addresses = {} }: ProxyPlan): void => {
  if (!DatastoreName.safeParse(datastore).success)
    throw createPlanError(`${quote(datastore)} is not a valid datastore name`, 'correct the configuration');
  for (const member of members) checkMember(member);
  if (nameserver !== undefined && !isAddressWithPort(nameserver))
    throw createPlanError(
      `the name server ${quote(nameserver)} is not an IPv4 address with a port`,
      restartSandboxHint,
    );
  for (const [host, address] of Object.entries(addresses))
    if (!isIPv4(address))
      throw createPlanError(
        `${quote(host)} resolves to ${quote(address)}, which is not an IPv4 address`,
        restartSandboxHint,
      );
};

const restartSandboxHint = 'restart the sandbox';

const checkMember = ({ region, host, port }: Member): void => {
  if (!Region.safeParse(region).success)
    throw createPlanError(`${quote(region)} is not a Region`, 'correct the configuration');
  const suggestion = 'check that the response comes from ElastiCache and not from a server set in AWS_ENDPOINT_URL';
  if (!isDnsName(host))
    throw createPlanError(`the endpoint in ${region} is ${quote(host)}, which is not a DNS name`, suggestion);
  if (!isPort(port))
    throw createPlanError(`the endpoint in ${region} has port ${quote(port)}, which is not valid`, suggestion);
};

const isDnsName = (host: string): boolean => host.length <= 253 && /^\w[\w-]{0,62}(\.\w[\w-]{0,62})*\.?$/.test(host);

/** Whether the number is a valid TCP port. */
export const isPort = (port: number): boolean => Number.isInteger(port) && port >= 1 && port <= 65_535;

const isAddressWithPort = (text: string): boolean => {
  const [, address = '', port] = /^(.*):(\d+)$/.exec(text) ?? [];
  return isIPv4(address) && isPort(Number(port));
};

/** JSON escapes line breaks, which keeps the message on one line. */
const quote = (value: string | number): string => JSON.stringify(String(value));

const createPlanError = (problem: string, suggestion: string): UsageError =>
  new UsageError(`cannot generate the proxy files because ${problem}: ${suggestion}`);
