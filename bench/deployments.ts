import { App } from 'aws-cdk-lib';
import * as z from 'zod';
import demo from '../failover.config.ts';
import type { Config } from '../functions/contract/config.ts';
import { addFailoverStacks } from '../infra/failover-stacks.ts';
import type { Assembly } from '../sandbox/cloudformation.ts';
import { freshAssembly } from '../sandbox/world.ts';

/** A configuration and the folder that contains its templates. */
export interface Deployment {
  readonly config: Config;
  readonly assembly: string;
}

/** failover.config.ts without its backed-up cache and game days. */
export const demoDatastore = async (): Promise<Deployment> => {
  const datastores = Object.fromEntries(
    Object.entries(demo.datastores).map(([name, datastore]) => [name, { ...datastore, gameDays: undefined }]),
  );
  const config = { ...demo, backups: undefined, datastores };
  const { directory } = await freshAssembly({ directory: '.sandbox/bench', synth: synthesise(config) });
  return { config, assembly: directory };
};

const synthesise = (config: Config) => async (outdir: string) => {
  const app = new App({ outdir, analyticsReporting: false });
  addFailoverStacks(app, config);
  app.synth();
  return { status: 0, output: '' };
};

const Properties = z.looseObject({
  Code: z.looseObject({ S3Key: z.string() }),
  Environment: z.looseObject({ Variables: z.looseObject({ POWERTOOLS_SERVICE_NAME: z.string() }) }),
});

/** A Lambda function in the templates. */
interface DeployedFunction {
  /** `PromoteRegion`, `TouchCache`, … */
  readonly name: string;
  readonly region: string;
  readonly code: string;
}

export const deployedFunctions = ({ stacks, assets }: Assembly): readonly DeployedFunction[] =>
  stacks.flatMap(({ region, template }) =>
    Object.values(template.Resources)
      .filter(({ Type }) => Type === 'AWS::Lambda::Function')
      .map((resource) => {
        const { Code, Environment } = Properties.parse(resource.Properties);
        return {
          name: Environment.Variables.POWERTOOLS_SERVICE_NAME,
          region,
          code: assets.get(Code.S3Key) ?? '',
        };
      }),
  );
