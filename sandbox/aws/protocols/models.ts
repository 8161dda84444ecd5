import * as cloudwatch from '@aws-sdk/client-cloudwatch';
import * as logs from '@aws-sdk/client-cloudwatch-logs';
import * as dynamodb from '@aws-sdk/client-dynamodb';
import * as ecs from '@aws-sdk/client-ecs';
import * as elasticache from '@aws-sdk/client-elasticache';
import * as events from '@aws-sdk/client-eventbridge';
import * as lambda from '@aws-sdk/client-lambda';
import * as route53 from '@aws-sdk/client-route-53';
import * as s3 from '@aws-sdk/client-s3';
import * as secretsmanager from '@aws-sdk/client-secrets-manager';
import * as sfn from '@aws-sdk/client-sfn';
import * as sns from '@aws-sdk/client-sns';
import * as sqs from '@aws-sdk/client-sqs';
import * as ssm from '@aws-sdk/client-ssm';
import * as sts from '@aws-sdk/client-sts';
import type { ServiceId } from '../service.ts';
import { type ErrorModel, listErrorModels, listOperationModels, type OperationModel } from './schema.ts';

export type ProtocolName = 'query' | 'ec2' | 'json' | 'cbor' | 'rest-xml' | 'rest-json' | 's3';

/** Protocol metadata for one service. The shapes come from the SDK client. */
export interface ServiceModel {
  readonly id: ServiceId;
  /** The supported protocols. The first is the default. */
  readonly protocols: readonly ProtocolName[];
  /** JSON: the part of `x-amz-target` before the dot. CBOR: the service's name in the path. */
  readonly target: string;
  readonly jsonVersion: '1.0' | '1.1';
  /** The API version, for query and rest-xml. */
  readonly version: string;
  readonly xmlns: string;
  /** Inputs and outputs are parsed JSON without schemas. This is for DynamoDB, whose values carry their own types. */
  readonly raw: boolean;
  /** Errors carry their query-protocol code in `x-amzn-query-error` (the awsQueryCompatible trait). */
  readonly queryCompatible: boolean;
  readonly operations: ReadonlyMap<string, OperationModel>;
  /** By shape name, and by query code where that differs. */
  readonly errors: ReadonlyMap<string, ErrorModel>;
}

type ModelMetadata = Partial<ServiceModel> & Pick<ServiceModel, 'protocols'>;

const model = (id: ServiceId, sdk: object, metadata: ModelMetadata): ServiceModel => ({
  target: '',
  jsonVersion: '1.1',
  version: '',
  xmlns: '',
  raw: false,
  queryCompatible: false,
  ...metadata,
  id,
  operations: listOperationModels(sdk),
  errors: listErrorModels(sdk),
});

/** Stands in for an SDK client that is not installed. The operations have no input or output schema. */
const stubClient = (...names: string[]): object =>
  Object.fromEntries(names.map((name) => [`${name}$`, [9, '', name, 0, 'unit', 'unit']]));

/** Keyed by signing name. Targets, versions and namespaces come from botocore's service models (`metadata`). */
export const models: Readonly<Record<ServiceId, ServiceModel>> = {
  elasticache: model('elasticache', elasticache, {
    protocols: ['query'],
    version: '2015-02-02',
    xmlns: 'http://elasticache.amazonaws.com/doc/2015-02-02/',
  }),
  ec2: model('ec2', stubClient('DescribeSecurityGroups', 'DescribeSubnets'), {
    protocols: ['ec2'],
    version: '2016-11-15',
    raw: true,
  }),
  ecs: model('ecs', ecs, { protocols: ['json'], target: 'AmazonEC2ContainerServiceV20141113' }),
  kms: model('kms', stubClient('DescribeKey'), { protocols: ['json'], target: 'TrentService', raw: true }),
  sns: model('sns', sns, {
    protocols: ['query'],
    version: '2010-03-31',
    xmlns: 'http://sns.amazonaws.com/doc/2010-03-31/',
  }),
  sts: model('sts', sts, {
    protocols: ['query'],
    version: '2011-06-15',
    xmlns: 'https://sts.amazonaws.com/doc/2011-06-15/',
  }),
  monitoring: model('monitoring', cloudwatch, {
    protocols: ['query', 'json', 'cbor'],
    target: 'GraniteServiceVersion20100801',
    jsonVersion: '1.0',
    version: '2010-08-01',
    xmlns: 'http://monitoring.amazonaws.com/doc/2010-08-01/',
    queryCompatible: true,
  }),
  states: model('states', sfn, { protocols: ['json'], target: 'AWSStepFunctions', jsonVersion: '1.0' }),
  sqs: model('sqs', sqs, { protocols: ['json'], target: 'AmazonSQS', jsonVersion: '1.0', queryCompatible: true }),
  ssm: model('ssm', ssm, { protocols: ['json'], target: 'AmazonSSM' }),
  events: model('events', events, { protocols: ['json'], target: 'AWSEvents' }),
  logs: model('logs', logs, { protocols: ['json'], target: 'Logs_20140328' }),
  secretsmanager: model('secretsmanager', secretsmanager, { protocols: ['json'], target: 'secretsmanager' }),
  dynamodb: model('dynamodb', dynamodb, {
    protocols: ['json'],
    target: 'DynamoDB_20120810',
    jsonVersion: '1.0',
    raw: true,
  }),
  route53: model('route53', route53, {
    protocols: ['rest-xml'],
    version: '2013-04-01',
    xmlns: 'https://route53.amazonaws.com/doc/2013-04-01/',
  }),
  s3: model('s3', s3, { protocols: ['s3'], xmlns: 'http://s3.amazonaws.com/doc/2006-03-01/' }),
  lambda: model('lambda', lambda, { protocols: ['rest-json'] }),
};
