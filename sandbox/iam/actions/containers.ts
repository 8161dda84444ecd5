import {
  arn,
  getInputString,
  getInputStrings,
  onAllResources,
  type PermissionRow,
  type PermissionTable,
} from './row.ts';

const getLastSegment = (reference: string): string => reference.slice(reference.lastIndexOf('/') + 1);

/** Clusters and services can be specified by name or ARN. */
const onServices: PermissionRow = (input, call) => {
  const cluster = getLastSegment(getInputString(input, 'cluster') ?? 'default');
  const services = [...getInputStrings(input, 'services'), getInputString(input, 'service') ?? []].flat();
  return services.map((service) => arn(call, 'ecs', `service/${cluster}/${getLastSegment(service)}`));
};

/** https://docs.aws.amazon.com/service-authorization/latest/reference/list_amazonelasticcontainerservice.html */
export const ecsPermissions: PermissionTable = {
  'ecs:DescribeServices': onServices,
  'ecs:ListServiceDeployments': onServices,
  'ecs:UpdateService': onServices,
  'ecs:DescribeTaskDefinition': onAllResources,
};
