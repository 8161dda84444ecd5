import type { Datastore } from '../../contract/config.ts';
import type { Region } from '../../contract/region.ts';
import type { TouchAnswer } from '../../contract/touch.ts';
import type { CallResult, MemberView, Ports } from '../../ports.ts';
import { attemptOrUnknown } from '../../shared/call-result.ts';
import type { CheckedRecord } from '../targets.ts';
import { localTarget, publishedTarget } from '../targets.ts';

/** What to touch. A part that is left out is not touched, and is not in the answer. */
export interface TouchOrder {
  readonly here: Region;
  readonly name: string;
  readonly datastore: Pick<Datastore, 'access' | 'network'>;
  /** This Region's own member: every shard of it is read. */
  readonly member?: MemberView | undefined;
  /** A parameter that names this Region as the primary. Its endpoint takes the place of a missing `member`. */
  readonly ownRecord?: CheckedRecord;
  /** Write this Region's heartbeat. */
  readonly beat?: boolean;
  /** Write and read back a key that expires, on every shard of this Region's own cache. */
  readonly canary?: boolean;
  /** Count the keys that expire, too. */
  readonly count?: boolean;
  /** What is published. A key that expires is written through its primary, as clients would do. */
  readonly record?: CheckedRecord | undefined;
  readonly resolve?: readonly string[];
}

/**
 * Lets `TouchCache` do what is asked for. If the function fails or a secret cannot be read, the result is `unknown`.
 * A parameter in doubt gets no connection: its write is `unknown`, with the doubt as the reason.
 */
export const touchCaches = (
  { functions, secrets }: Pick<Ports, 'functions' | 'secrets'>,
  { here, name, datastore, member, ownRecord, beat = false, canary = false, count, record, resolve }: TouchOrder,
): Promise<CallResult<TouchAnswer>> =>
  attemptOrUnknown(async () => {
    const { access } = datastore;
    const own = { access, credentials: await secrets.credentials(name, here) };
    const local = member ? localTarget(member, own) : ownRecord && publishedTarget(ownRecord, own);
    // An IAM token is valid for one cache only. Any other login is the same for all caches, and is read only once.
    const isSigned = access.auth !== 'none' && 'iam' in access.auth;
    const remote =
      record &&
      record.doubt === undefined &&
      publishedTarget(
        record,
        isSigned ? { access, credentials: await secrets.credentials(name, record.primaryRegion) } : own,
      );
    const control = datastore.network[here]?.control;
    const answer = await functions.touch(name, {
      datastore: name,
      ...(local && { local: { target: local, beat, canary, ...(count && { count }) } }),
      ...(remote && { remote: { target: remote } }),
      ...(control && { control }),
      ...(resolve && { resolve: [...resolve] }),
    });
    if (record?.doubt === undefined) return answer;
    return { ...answer, remote: { reach: 'unknown', wrote: false, detail: `no write was tried: ${record.doubt}` } };
  });
