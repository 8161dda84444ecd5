/** A configuration could not be synthesised. The message is one line that says why. */
export class NotSynthesised extends Error {
  override readonly name = 'NotSynthesised';
}

/** The code of a failed validation of IAM's limits. The CDK passes on only text. */
export const policyTooLong = 'PolicyTooLong';

/** What to change if the CDK failed because the stacks are too large. Undefined for any other error. */
export const onTooLarge = (error: unknown): string | undefined => {
  const { name, message = '' } = Object(error);
  if (message.includes(policyTooLong)) return `datastores: expected fewer, or shorter names. ${message}`;
  if (name !== 'TooManyResourcesInStack') return undefined;
  return `datastores: expected no more than fit into a stack (about 39). ${message.split(': AWS::')[0]}`;
};
