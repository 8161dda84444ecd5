import { Stack, type StackProps } from 'aws-cdk-lib';
import { type ISecurityGroup, type IVpc, Port } from 'aws-cdk-lib/aws-ec2';
import * as ecs from 'aws-cdk-lib/aws-ecs';
import { Secret } from 'aws-cdk-lib/aws-secretsmanager';
import type { Construct } from 'constructs';
import { FailoverCache } from 'global-datastore-failover';
import config, { secretName, web } from './failover.config';

interface WebStackProps extends StackProps {
  readonly vpc: IVpc;
  readonly cacheSecurityGroup: ISecurityGroup;
}

/** An ECS service that is restarted with the new URL after a failover. */
export class WebStack extends Stack {
  constructor(scope: Construct, id: string, { vpc, cacheSecurityGroup, ...props }: WebStackProps) {
    super(scope, id, props);
    const taskDefinition = new ecs.FargateTaskDefinition(this, 'Task');
    const container = taskDefinition.addContainer('Web', {
      // Replace this with your application's image.
      image: ecs.ContainerImage.fromRegistry('public.ecr.aws/docker/library/nginx:1.28.0'),
      secrets: { REDIS_PASSWORD: ecs.Secret.fromSecretsManager(Secret.fromSecretNameV2(this, 'Token', secretName)) },
    });

    const sessions = new FailoverCache(this, 'Sessions', { config, name: 'sessions' });
    container.addSecret('REDIS_URL', ecs.Secret.fromSsmParameter(sessions.parameter('url')));

    // Add a circuit breaker only after the first deployment, in which ECS may have to retry until the parameter exists.
    const service = new ecs.FargateService(this, 'Service', {
      cluster: new ecs.Cluster(this, 'Cluster', { vpc, clusterName: web.cluster }),
      serviceName: web.service,
      taskDefinition,
      minHealthyPercent: 100,
    });
    service.connections.allowTo(cacheSecurityGroup, Port.tcp(6379));
  }
}
