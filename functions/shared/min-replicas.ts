import { type AwsCommand, aws } from '../contract/advice.ts';

/** With fewer replicas than this parameter demands, a primary answers NOREPLICAS to every write. */
export const minReplicas = 'min-replicas-to-write';

/** The AWS CLI command that lowers it. ElastiCache applies it to all members of a Global Datastore. */
export const lowerMinReplicas = ({ region, group, to }: { region: string; group: string; to: number }): AwsCommand =>
  aws(
    `elasticache modify-cache-parameter-group --region ${region} --cache-parameter-group-name ${group} --parameter-name-values ParameterName=${minReplicas},ParameterValue=${to}`,
  );
