import type { IFunction } from 'aws-cdk-lib/aws-lambda';
import { Construct } from 'constructs';
import type { Config } from '../functions/contract/config.ts';
import { InvalidConfig } from '../functions/contract/define-config.ts';
import type { Region } from '../functions/contract/region.ts';
import { stackContext } from './constructs/stack-context.ts';
import { Witness } from './constructs/witness.ts';

export interface GlobalDatastoreWitnessProps {
  /** What `defineConfig` returned: the same in every Region. */
  readonly config: Config;
  /** @default - that of the stack */
  readonly region?: Region;
}

/** Checks the member Regions from a Region without members: the `witness` of the configuration. */
export class GlobalDatastoreWitness extends Construct {
  /** Tells whether the ElastiCache API of a member Region answers. */
  readonly function: IFunction;

  constructor(scope: Construct, id: string, { config, region }: GlobalDatastoreWitnessProps) {
    super(scope, id);
    if (config.witness === undefined)
      throw new InvalidConfig(['witness: expected a Region without members, got nothing']);
    const context = stackContext(this, { config, region, among: [config.witness] });
    this.function = new Witness(this, 'Witness', { context }).function;
  }
}
