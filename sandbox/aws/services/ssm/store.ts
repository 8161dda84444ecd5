import { createHash } from 'node:crypto';
import type { Parameter, ParameterHistory, ParameterMetadata, PutParameterRequest } from '@aws-sdk/client-ssm';
import type { Clock } from '../../../clock.ts';
import type { History } from '../../../history.ts';
import { type Call, describeEffectCause } from '../../service.ts';
import type { Events } from '../events.ts';
import { parameterNotFoundError, parseReference, putVersion, versionNotFoundError } from './put.ts';
import { getCurrentVersion, type StoredParameter, type Version } from './versions.ts';

/** `arn:aws:ssm:<region>:<account>:parameter/<name>`, with a single slash whether or not the name starts with one. */
const buildParameterArn = (name: string, scope: { region: string; account: string }): string =>
  `arn:aws:ssm:${scope.region}:${scope.account}:parameter${name.startsWith('/') ? '' : '/'}${name}`;

/** A parameter as the Get operations return it. A SecureString stays encrypted unless decryption was requested. */
export const toParameter = (
  { name, arn }: Pick<StoredParameter, 'name' | 'arn'>,
  version: Version,
  { decrypt, selector }: { decrypt: boolean; selector?: string | undefined },
): Parameter => ({
  Name: name,
  Type: version.type,
  Value: version.type === 'SecureString' && !decrypt ? fakeEncrypt(version.value) : version.value,
  Version: version.number,
  ...(selector === undefined ? {} : { Selector: `:${selector}` }),
  LastModifiedDate: new Date(version.modifiedAt),
  ARN: arn,
  DataType: version.dataType,
});

/** A parameter as DescribeParameters returns it: everything but its value. */
export const toMetadata = (parameter: StoredParameter): ParameterMetadata => ({
  ...getVersionMetadata(parameter, getCurrentVersion(parameter)),
  ARN: parameter.arn,
});

/** One version as GetParameterHistory returns it. */
export const toHistory = (
  parameter: StoredParameter,
  version: Version,
  { decrypt }: { decrypt: boolean },
): ParameterHistory => ({
  ...getVersionMetadata(parameter, version),
  Value: toParameter(parameter, version, { decrypt }).Value,
  Labels: [],
});

const getVersionMetadata = ({ name }: StoredParameter, version: Version) => ({
  Name: name,
  Type: version.type,
  KeyId: version.keyId,
  LastModifiedDate: new Date(version.modifiedAt),
  LastModifiedUser: version.modifiedBy,
  Description: version.description,
  Version: version.number,
  Tier: version.tier,
  Policies: [],
  DataType: version.dataType,
});

/** Stands in for KMS ciphertext: it looks similar, differs for each value and cannot be decrypted. */
const fakeEncrypt = (value: string): string => `AQICAH${createHash('sha256').update(value).digest('base64')}`;

export interface SsmDependencies {
  readonly clock: Clock;
  readonly history: History;
  readonly account: string;
  /** Receives an event for each write and each deletion. */
  readonly emit?: Events['emit'];
}

/** The parameters of every Region, by name. Regions share nothing. */
export class ParameterStore {
  readonly #clock: Clock;
  readonly #history: History;
  readonly #account: string;
  readonly #emit: Events['emit'] | undefined;
  readonly #regions = new Map<string, Map<string, StoredParameter>>();

  constructor({ clock, history, account, emit }: SsmDependencies) {
    this.#clock = clock;
    this.#history = history;
    this.#account = account;
    this.#emit = emit;
  }

  /** Stores a new version, or throws without changing anything. */
  put(
    request: PutParameterRequest,
    call: Pick<Call, 'region' | 'principal'> & Partial<Pick<Call, 'requestId'>>,
  ): Version {
    const { region, principal } = call;
    const name = (request.Name ?? '').trim();
    const modifiedBy = principal.kind === 'role' ? principal.roleArn : `arn:aws:iam::${this.#account}:root`;
    const arn = buildParameterArn(name, { region, account: this.#account });
    const parameters = this.#inRegion(region);
    const existing = parameters.get(name);
    const storedParameter = putVersion(existing, request, { name, arn, now: this.#clock.now(), by: modifiedBy });
    parameters.set(name, storedParameter);
    const version = getCurrentVersion(storedParameter);
    const { value } = redactVersion(version);
    const previousVersion = existing && redactVersion(getCurrentVersion(existing));
    const change = {
      parameter: name,
      version: version.number,
      type: version.type,
      value,
      ...(previousVersion && { before: previousVersion }),
    };
    const detail = { ...change, ...describeEffectCause(call) };
    this.#history.append({ kind: 'effect', region, name: 'ssm:PutParameter', detail });
    this.#emitChange(storedParameter, { region, operation: existing ? 'Update' : 'Create' });
    return version;
  }

  /**
   * Finds `name`, `name:version` or an ARN. Returns undefined for an unknown parameter, and throws for an unknown
   * version.
   */
  find(reference: string, { region, decrypt }: { region: string; decrypt: boolean }): Parameter | undefined {
    const { names, selector } = parseReference(reference);
    const storedParameter = names
      .map((name) => this.#inRegion(region).get(name))
      .find((candidate) => candidate !== undefined);
    if (!storedParameter) return undefined;
    if (selector === undefined) return toParameter(storedParameter, getCurrentVersion(storedParameter), { decrypt });
    const version = storedParameter.versions.find(({ number }) => String(number) === selector);
    if (!version) throw versionNotFoundError(storedParameter.name, selector);
    return toParameter(storedParameter, version, { decrypt, selector });
  }

  remove(name: string, call: Pick<Call, 'region'> & Partial<Pick<Call, 'principal' | 'requestId'>>): void {
    const { region } = call;
    const storedParameter = this.#inRegion(region).get(name);
    if (!storedParameter) throw parameterNotFoundError();
    this.#inRegion(region).delete(name);
    const detail = { parameter: name, ...describeEffectCause(call) };
    this.#history.append({ kind: 'effect', region, name: 'ssm:DeleteParameter', detail });
    this.#emitChange(storedParameter, { region, operation: 'Delete' });
  }

  /** One Region's parameters, sorted by name. */
  list(region: string): StoredParameter[] {
    return [...this.#inRegion(region).values()].sort((a, b) => (a.name < b.name ? -1 : 1));
  }

  /** The event does not include the value, and is emitted even if the value is unchanged. */
  #emitChange(storedParameter: StoredParameter, { region, operation }: { region: string; operation: string }): void {
    this.#emit?.(region, {
      version: '0',
      'detail-type': 'Parameter Store Change',
      source: 'aws.ssm',
      account: this.#account,
      time: `${new Date(this.#clock.now()).toISOString().slice(0, 19)}Z`,
      region,
      resources: [storedParameter.arn],
      detail: { operation, name: storedParameter.name, type: getCurrentVersion(storedParameter).type },
    });
  }

  #inRegion(region: string): Map<string, StoredParameter> {
    const parameters = this.#regions.get(region) ?? new Map<string, StoredParameter>();
    this.#regions.set(region, parameters);
    return parameters;
  }
}

const redactVersion = ({ type, value, number }: Version) => ({
  version: number,
  value: type === 'SecureString' ? '(redacted)' : value,
});
