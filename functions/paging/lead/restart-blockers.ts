import type { Config } from '../../contract/config.ts';
import { formatServiceName, listEcsServices } from '../../contract/ecs-services.ts';
import type { FailoverBlocker } from '../../contract/journal.ts';
import type { Page } from '../../contract/page.ts';
import { listConfiguredCaches } from '../../contract/protected-caches.ts';
import type { Region } from '../../contract/region.ts';
import type { RestartRecord, ServiceRecord } from '../../contract/restarts.ts';
import { withFullStop } from '../../shared/sentence.ts';

/** The findings of `Restart` that a cutover must mention, so that no one waits for a restart that would fail. Pure. */

export const isRestartBlocker = ({ reason }: FailoverBlocker): boolean => reason === 'RestartWouldFail';

/** Lists the findings of a service that affect one of its caches. */
export const listFindingsForCache = (record: ServiceRecord | undefined, name: string): readonly FailoverBlocker[] =>
  (record?.findings ?? []).flatMap(({ cache = name, ...finding }) => (cache === name ? finding : []));

/** The caches whose cutover a page offers or reports. */
export const listMovingCaches = ({ move, datastore, caches }: Page): readonly string[] =>
  move === undefined || move.stage === 'past' ? [] : [datastore, caches].flat().filter((name) => name !== undefined);

interface ServiceUse {
  readonly region: Region;
  readonly cache: string;
  readonly service: string;
}

/** Lists the services of these caches in one Region. */
export const listServiceUses = (
  config: Pick<Config, 'datastores' | 'backups'>,
  { region, caches }: { readonly region: Region; readonly caches: readonly string[] },
): readonly ServiceUse[] =>
  listConfiguredCaches(config)
    .filter(([cache]) => caches.includes(cache))
    .flatMap(([cache, entry]) =>
      listEcsServices(entry, region).map((service) => ({ region, cache, service: formatServiceName(service) })),
    );

/** `record` is from the services' Region, and is undefined if it could not be read. */
export const listRestartBlockers = (
  uses: readonly ServiceUse[],
  record: RestartRecord | undefined,
): readonly string[] =>
  describeRestartBlockers(
    uses.map(({ region, cache, service }) => ({
      region,
      findings: listFindingsForCache(record?.services[service], cache),
    })),
  );

/** Warns before a cutover to the Region of these services, if all of them are scaled to zero. */
export const describeIdleServices = (
  { move }: Page,
  uses: readonly ServiceUse[],
  record: RestartRecord | undefined,
): readonly string[] =>
  move?.stage === 'offered' &&
  uses.every(({ region, service }) => region === move.to && record?.services[service]?.isIdle)
    ? [`The listed ECS services in ${move.to} have no tasks. Scale them up if that Region must serve traffic.`]
    : [];

/** `Restart` records each call in the journal before it makes it. */
export const describeUnreachableJournal = (region: Region): string =>
  `The journal (DynamoDB) in ${region} did not respond. While it is failing, the ECS services there are not restarted automatically.`;

/** A hundred services may have the same problem, and must not push a page's other facts out of view. */
const maxBlockers = 2;

export const describeRestartBlockers = (
  services: readonly { readonly region: Region; readonly findings?: readonly FailoverBlocker[] }[] = [],
): readonly string[] => {
  const sentences = services.flatMap(({ region, findings = [] }) =>
    findings.filter(isRestartBlocker).map(({ reason, detail }) => withFullStop(`${reason} in ${region}: ${detail}`)),
  );
  const blockers = [...new Set(sentences)];
  return blockers.length > maxBlockers
    ? [...blockers.slice(0, 1), `There are ${blockers.length - 1} more RestartWouldFail findings.`]
    : blockers;
};

export const withRestartBlockers = (page: Page, restartBlockers: readonly string[] | undefined): Page =>
  page.move && restartBlockers?.length ? { ...page, move: { ...page.move, restartBlockers } } : page;
