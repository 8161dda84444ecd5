import type { HttpRequest } from '@smithy/core/protocols';
import type { LambdaContext } from '../../../functions/middleware/step.ts';

/** The signing name of each service, by the name that the SDK uses. */
const services: Readonly<Record<string, string>> = {
  CloudWatch: 'monitoring',
  DynamoDB: 'dynamodb',
  ECS: 'ecs',
  ElastiCache: 'elasticache',
  EventBridge: 'events',
  Lambda: 'lambda',
  'Route 53': 'route53',
  S3: 's3',
  'Secrets Manager': 'secretsmanager',
  SFN: 'states',
  SNS: 'sns',
  SQS: 'sqs',
  SSM: 'ssm',
};

/** The signing name of the service, if the call can do without the SDK. Only the SDK can upload an S3 object. */
export const directServiceOf = (serviceId: unknown, operation: string): string | undefined =>
  serviceId === 'S3' && !/^(ListObjectsV2|GetObject)$/.test(operation) ? undefined : services[String(serviceId)];

/** A client's Region, which may be given as a function. */
export const asked = async (region: unknown): Promise<string> =>
  String(typeof region === 'function' ? await region() : region);

export const isFirstAttempt = ({ headers }: HttpRequest): boolean =>
  /attempt=1\b/.test(headers['amz-sdk-request'] ?? 'attempt=1');

/** Whether the request changes the journal. */
export const isJournalWrite = ({ headers }: HttpRequest): boolean =>
  /DynamoDB_\d+\.(Put|Update|Delete)Item$/.test(headers['x-amz-target'] ?? '');

/** The trace header that Lambda's runtime gives to the SDK. The front identifies the invocation by it. */
export const traceOf = (invocation: LambdaContext | undefined): string => {
  const digits = (invocation?.awsRequestId ?? '').replaceAll('-', '').padEnd(32, '0');
  return `Root=1-${digits.slice(0, 8)}-${digits.slice(8, 32)};Parent=${digits.slice(0, 16)};Sampled=0`;
};
