/**
 * The output of a workflow, with one sentence in front that says what happened. The console shows a run that stopped
 * as "Succeeded", and a phone shows only the first lines of its output.
 */
export const withSummary = <Output extends { readonly reason: string }>(
  summary: string,
  output: Output,
): Output & { readonly summary: string } => {
  const next = Object.entries(output).filter(([member]) => ['outcome', 'verdict', 'reason'].includes(member));
  return { summary, ...Object.fromEntries(next), ...output };
};
