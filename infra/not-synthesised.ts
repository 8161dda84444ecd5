import { splitGuide } from '../functions/contract/capacity.ts';

/** A configuration could not be synthesised. The message gives the reason in one line. */
export class NotSynthesised extends Error {
  override readonly name = 'NotSynthesised';
}

/** A member Region's stack would exceed an AWS limit. The message says in one line which, and what to change. */
export class StackTooLarge extends Error {
  override readonly name = 'StackTooLarge';
  /** The message without the advice on how to split an existing deployment. */
  readonly reason: string;

  constructor(reason: string, { canSplit }: { readonly canSplit: boolean }) {
    super(canSplit ? `${reason} To split the deployment, see ${splitGuide}` : reason);
    this.reason = reason;
  }
}

/** CloudFormation rejects a larger template, counting indentation. The CDK only warns about it. */
export const maxTemplateBytes = 1_000_000;
