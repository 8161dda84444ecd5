import { type AwsCommand, aws } from '../contract/advice.ts';

/** A primary with fewer replicas than this parameter requires responds to every write with NOREPLICAS. */
export const minReplicas = 'min-replicas-to-write';

/**
 * Builds the AWS CLI command that lowers the parameter. ElastiCache applies it to all members of a Global Datastore.
 */
export const buildLowerMinReplicasCommand = ({
  region,
  group,
  to,
}: {
  region: string;
  group: string;
  to: number;
}): AwsCommand =>
  aws(
    `elasticache modify-cache-parameter-group --region ${region} --cache-parameter-group-name ${group} --parameter-name-values ParameterName=${minReplicas},ParameterValue=${to}`,
  );
