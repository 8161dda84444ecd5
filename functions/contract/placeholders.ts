/** The placeholders for a name and a reason in the commands that pages suggest. */
export const namePlaceholder = 'YOUR NAME';
export const reasonPlaceholder = 'YOUR REASON';

/**
 * The placeholder that `gdf init` writes for a value that only the user knows. A configuration that contains it is
 * never valid.
 */
export const initPlaceholder = 'FILL IN';

/** The name that is recorded for an approver who did not replace the placeholder. */
export const anonymousApprover = 'somebody who gave no name';

/** Returns a user-provided name or reason, or undefined if it is blank or still a placeholder. */
export const discardPlaceholder = (text: string | undefined): string | undefined =>
  text?.trim() && !isPlaceholder(text) ? text : undefined;

export const isPlaceholder = (text = ''): boolean =>
  [namePlaceholder, reasonPlaceholder].includes(text.trim().toUpperCase());

const operatorFields: readonly string[] = ['reason', 'requestedBy'];

/** Returns the name and reason of a workflow input, if they are still placeholders. A blank one has been edited. */
export const pickPlaceholders = (input: unknown): { readonly reason?: string; readonly requestedBy?: string } =>
  Object.fromEntries(
    Object.entries(Object(input)).filter(
      ([member, value]) => operatorFields.includes(member) && typeof value === 'string' && isPlaceholder(value),
    ),
  );

/** Removes the name and reason from a workflow input if they were not filled in. */
export const withoutPlaceholders = <Input extends object>(input: Input): Input => {
  const result = { ...input };
  for (const member of operatorFields) {
    const value: unknown = Reflect.get(result, member);
    if (typeof value === 'string' && discardPlaceholder(value) === undefined) Reflect.deleteProperty(result, member);
  }
  return result;
};
