/**
 * Puts a one-sentence summary at the start of a workflow's output. The console shows a held run as "Succeeded", and a
 * phone only shows the first lines of the output.
 */
export const withSummary = <Output extends { readonly reason: string }>(
  summary: string,
  output: Output,
): Output & { readonly summary: string } => {
  const leadingMembers = Object.entries(output).filter(([member]) =>
    ['outcome', 'verdict', 'reason', 'nextRuns'].includes(member),
  );
  return { summary, ...Object.fromEntries(leadingMembers), ...output };
};
