import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { listConfiguredCaches } from '../../../functions/contract/protected-caches.ts';
import { attempt } from '../../../functions/shared/call-result.ts';
import type { ReportClientFactory } from '../../../report/aws/connect.ts';
import { extractRunFacts, getDnsFailure } from '../../../report/compose/run-facts.ts';
import { UnknownRun } from '../../../report/find-run.ts';
import { buildReport } from '../../../report/main.ts';
import { readSource } from '../../../report/read-source.ts';
import type { Source } from '../../../report/source.ts';
import { readDnsTarget } from '../../aws/dns-target.ts';
import { fetchSimulatedSetup, getSandboxAddress } from '../../aws/sandbox.ts';
import { type Connection, openSession, type Session } from '../../aws/session.ts';
import { resolveDatastoreOrCache } from '../../config/datastores.ts';
import { callOrExplain } from '../../output/failure.ts';
import { withFileErrors } from '../../output/file-errors.ts';
import { gdf } from '../../output/programs.ts';
import { terminal } from '../../output/terminal.ts';
import { UsageError } from '../../output/usage-error.ts';

interface ReportOptions extends Connection {
  readonly run?: string | undefined;
  readonly to?: string | undefined;
}

/** Writes a run's report to a single HTML file, or prints its data. Returns the exit status. */
export const writeReport = async (
  { run, to, ...connection }: ReportOptions,
  requestedName: string | undefined,
): Promise<number> => {
  const session = await openSession(connection);
  const { name: datastore, regions } = resolveDatastoreOrCache(session.config, requestedName);
  const ecsServices = listConfiguredCaches(session.config).find(([name]) => name === datastore)?.[1].ecsServices;
  const reportTarget = {
    connect: connectWithTimeout(session),
    deployment: session.config,
    datastore,
    regions,
    ecsServices,
  };
  const query = { ...(run !== undefined && { run }), now: Date.now() };
  const { dns = 'none' } = session.config.datastores[datastore] ?? {};
  // The Route 53 API is unavailable while us-east-1 is down. Start this read early, so that the two timeouts overlap.
  const target = dns === 'none' ? undefined : readDnsTarget(session, dns);
  const source = await callOrExplain(session.target(regions.join(', ')), () =>
    readSource(reportTarget, query).catch((cause: unknown) => {
      if (!(cause instanceof UnknownRun)) throw cause;
      throw new UsageError(`${cause.message}. To list the runs: ${gdf} history${session.flags}`, { cause });
    }),
  );
  const { html, json } = buildReport({
    ...(await withDnsTarget(source, target)),
    endpoint: await detectSandbox(connection),
  });
  if (connection.output === 'json') {
    terminal.printData(json);
    return 0;
  }
  const file = resolve(to ?? `${source.run.name.replace(/[^\w.-]/g, '_')}.html`);
  withFileErrors(file, () => writeFileSync(file, html));
  terminal.print(file);
  if (run === undefined && json.verdict.mark === 'quiet')
    terminal.printMessage(
      'This is the latest run, because no run that made a change was found. There is no report for a promotion that was made without a run.',
    );
  for (const missingPart of json.unread)
    terminal.printMessage({ text: `Missing from the report: ${missingPart}`, style: 'warn' });
  return 0;
};

/**
 * `Reconcile` retries a DNS update that the run could not make. Only the DNS record itself shows whether it succeeded.
 */
const withDnsTarget = async (source: Source, target: ReturnType<typeof readDnsTarget> | undefined): Promise<Source> => {
  if (!target || !getDnsFailure(extractRunFacts(source.run))) return source;
  const read = await target;
  if (read.outcome === 'answered') return { ...source, dnsTarget: read.value };
  return {
    ...source,
    readErrors: [...source.readErrors, `the DNS record: ${read.outcome === 'dark' ? 'no response' : read.detail}`],
  };
};

/**
 * Returns the sandbox address if `--sandbox` or `AWS_ENDPOINT_URL` points to a sandbox. Any other custom endpoint could
 * be real AWS.
 */
const detectSandbox = async ({ sandbox, port }: Connection): Promise<string | undefined> => {
  if (sandbox) return getSandboxAddress(port);
  const { AWS_ENDPOINT_URL: url = '' } = process.env;
  if (!/^http:\/\/(127\.0\.0\.1|localhost):/.test(url)) return undefined;
  const { origin } = new URL(url);
  return (await fetchSimulatedSetup(origin).catch(() => undefined)) && origin;
};

/**
 * Creates clients whose calls fail after `--timeout`. Otherwise, the SDK would try a failed Region three times for each
 * part of a report.
 */
const connectWithTimeout =
  ({ connect, withTimeout }: Session): ReportClientFactory =>
  (Client, region) => {
    const client = connect(Client, region);
    const originalSend = Object(client).send.bind(client);
    const send = async (command: unknown) => {
      const response = originalSend(command);
      const completion = attempt(() => Promise.allSettled([response]));
      if ((await withTimeout(region, completion)).outcome === 'answered') return response;
      throw Object.assign(new Error(`${region} did not respond`), { name: 'TimeoutError' });
    };
    return Object.assign(client, { send });
  };
