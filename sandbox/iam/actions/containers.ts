import { arn, onAll, type Row, type Rows, textOf, textsOf } from './row.ts';

const lastPart = (reference: string): string => reference.slice(reference.lastIndexOf('/') + 1);

/** Clusters and services can be specified by name or ARN. */
const onServices: Row = (input, site) => {
  const cluster = lastPart(textOf(input, 'cluster') ?? 'default');
  const services = [...textsOf(input, 'services'), textOf(input, 'service') ?? []].flat();
  return services.map((service) => arn(site, 'ecs', `service/${cluster}/${lastPart(service)}`));
};

/** https://docs.aws.amazon.com/service-authorization/latest/reference/list_amazonelasticcontainerservice.html */
export const containers: Rows = {
  'ecs:DescribeServices': onServices,
  'ecs:ListServiceDeployments': onServices,
  'ecs:UpdateService': onServices,
  'ecs:DescribeTaskDefinition': onAll,
};
