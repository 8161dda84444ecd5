import type {
  DeleteParameterRequest,
  DescribeParametersRequest,
  DescribeParametersResult,
  GetParameterHistoryRequest,
  GetParameterHistoryResult,
  GetParameterRequest,
  GetParameterResult,
  GetParametersByPathRequest,
  GetParametersByPathResult,
  GetParametersRequest,
  GetParametersResult,
  PutParameterRequest,
  PutParameterResult,
} from '@aws-sdk/client-ssm';
import { AwsError, type Call, type Service } from '../service.ts';
import { constraintError, isUnderPath, parameterNotFoundError, validateParameterPath } from './ssm/put.ts';
import { ParameterStore, type SsmDependencies, toHistory, toMetadata, toParameter } from './ssm/store.ts';
import { getCurrentVersion, type StoredParameter, type Version } from './ssm/versions.ts';

export interface Ssm extends Service {
  /**
   * Returns a parameter's current decrypted value in one Region, or undefined if it does not exist. For internal use by
   * the sandbox.
   */
  readonly value: (region: string, name: string) => string | undefined;
  /**
   * `contendedWrites` is the number of upcoming writes that are rejected because of a concurrent update. Can be changed
   * at run time.
   */
  readonly behaviour: { contendedWrites: number };
}

/**
 * Simulates Parameter Store in every Region. There is no compare-and-set, only `Overwrite` and the version that
 * PutParameter returns. https://docs.aws.amazon.com/systems-manager/latest/APIReference/API_PutParameter.html
 */
export const createSsm = (dependencies: SsmDependencies): Ssm => {
  const store = new ParameterStore(dependencies);
  const behaviour = { contendedWrites: 0 };
  return {
    id: 'ssm',
    behaviour,
    operations: {
      PutParameter: (request: PutParameterRequest, call: Call): PutParameterResult => {
        if (behaviour.contendedWrites > 0) {
          behaviour.contendedWrites -= 1;
          throw new AwsError('TooManyUpdates', 'Another update of this parameter is in progress.');
        }
        const { number, tier } = store.put(request, call);
        return { Version: number, Tier: tier };
      },
      GetParameter: ({ Name = '', WithDecryption = false }: GetParameterRequest, { region }: Call) =>
        getParameter(store.find(Name, { region, decrypt: WithDecryption })),
      GetParameterHistory: (request: GetParameterHistoryRequest, { region }: Call) =>
        getParameterHistory(store.list(region), request),
      GetParameters: (request: GetParametersRequest, { region }: Call) => getParameters(store, request, region),
      GetParametersByPath: (request: GetParametersByPathRequest, { region }: Call) =>
        getByPath(store.list(region), request),
      DescribeParameters: (request: DescribeParametersRequest, { region }: Call) =>
        describeParameters(store.list(region), request),
      DeleteParameter: ({ Name = '' }: DeleteParameterRequest, call: Call) => {
        store.remove(Name, call);
        return {};
      },
    },
    value: (region, name) => store.find(name, { region, decrypt: true })?.Value,
  };
};

const getParameter = (result: GetParameterResult['Parameter']): GetParameterResult => {
  if (!result) throw parameterNotFoundError();
  return { Parameter: result };
};

/** Returns the retained versions, oldest first. */
const getParameterHistory = (
  parameters: readonly StoredParameter[],
  request: GetParameterHistoryRequest,
): GetParameterHistoryResult => {
  const result = parameters.find(({ name }) => name === request.Name);
  if (!result) throw parameterNotFoundError();
  const decrypt = request.WithDecryption ?? false;
  const getName = ({ number }: Version): string => String(number).padStart(12, '0');
  const { items, ...pagination } = paginate(result.versions, { ...getPagingOptions(request, 50), getName });
  return { Parameters: items.map((version) => toHistory(result, version, { decrypt })), ...pagination };
};

/** A missing parameter or version is listed in `InvalidParameters` and does not fail the request. */
const getParameters = (store: ParameterStore, request: GetParametersRequest, region: string): GetParametersResult => {
  const { Names: names = [], WithDecryption: decrypt = false } = request;
  if (names.length > 10)
    throw constraintError('names', `[${names.join(', ')}]`, 'have length less than or equal to 10');
  const results = names.map((name) => tryRead(() => store.find(name, { region, decrypt })));
  return {
    Parameters: results.filter((parameter) => parameter !== undefined),
    InvalidParameters: names.filter((_, index) => results[index] === undefined),
  };
};

const getByPath = (
  parameters: readonly StoredParameter[],
  request: GetParametersByPathRequest,
): GetParametersByPathResult => {
  const { Path: path = '', Recursive: recursive = false, WithDecryption: decrypt = false } = request;
  validateParameterPath(path);
  rejectFilters(request);
  const matchingParameters = parameters.filter((parameter) => isUnderPath(parameter.name, { path, recursive }));
  const { items, ...pagination } = paginate(matchingParameters, getPagingOptions(request, 10));
  return {
    Parameters: items.map((parameter) => toParameter(parameter, getCurrentVersion(parameter), { decrypt })),
    ...pagination,
  };
};

const describeParameters = (
  parameters: readonly StoredParameter[],
  request: DescribeParametersRequest,
): DescribeParametersResult => {
  rejectFilters(request);
  const { items, ...pagination } = paginate(parameters, getPagingOptions(request, 50));
  return { Parameters: items.map(toMetadata), ...pagination };
};

const rejectFilters = ({ ParameterFilters, Filters }: DescribeParametersRequest): void => {
  if (ParameterFilters?.length || Filters?.length)
    throw new AwsError('InvalidFilterKey', 'The sandbox does not filter parameters.');
};

const getPagingOptions = (
  request: { MaxResults?: number | undefined; NextToken?: string | undefined },
  max: number,
) => ({
  getName: ({ name }: StoredParameter) => name,
  size: request.MaxResults,
  max,
  token: request.NextToken,
});

const tryRead = <T>(read: () => T): T | undefined => {
  try {
    return read();
  } catch {
    return undefined;
  }
};

/**
 * Returns one page of a list that is sorted by name. The token identifies the last item returned, so items can be added
 * or deleted between pages.
 */
const paginate = <T>(
  items: readonly T[],
  {
    getName,
    size,
    max,
    token,
  }: { getName: (item: T) => string; size: number | undefined; max: number; token: string | undefined },
): { items: readonly T[]; NextToken?: string } => {
  const limit = size ?? max;
  if (limit < 1) throw constraintError('maxResults', limit, 'have value greater than or equal to 1');
  if (limit > max) throw constraintError('maxResults', limit, `have value less than or equal to ${max}`);
  const lastName = token === undefined ? '' : decodeToken(token);
  const rest = items.filter((item) => getName(item) > lastName);
  const pageItems = rest.slice(0, limit);
  const last = pageItems.at(-1);
  return last !== undefined && rest.length > limit
    ? { items: pageItems, NextToken: encodeToken(getName(last)) }
    : { items: pageItems };
};

const PREFIX = 'after ';
const encodeToken = (name: string): string => Buffer.from(PREFIX + name).toString('base64');
const decodeToken = (token: string): string => {
  const text = Buffer.from(token, 'base64').toString();
  if (!text.startsWith(PREFIX)) throw new AwsError('InvalidNextToken', "The specified token isn't valid.");
  return text.slice(PREFIX.length);
};
