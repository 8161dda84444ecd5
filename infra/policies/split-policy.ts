import { formatPolicy, type Statement } from './statements.ts';

/**
 * The size limit of a managed policy. White space is not counted.
 * https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_iam-quotas.html
 */
const maxCharacters = 6_144;

/** Distributes the statements' resources over as many managed policies as they need. Pure. */
export const splitPolicy = (statements: readonly Statement[]): readonly string[] => {
  const policies: (readonly Statement[])[] = [];
  let current: readonly Statement[] = [];
  for (const statement of statements)
    for (const resource of statement.Resource) {
      const addition = { ...statement, Resource: [resource] };
      if (!fits(append(current, addition))) {
        policies.push(current);
        current = [];
      }
      current = append(current, addition);
    }
  return [...policies, current].map(formatPolicy);
};

const fits = (statements: readonly Statement[]): boolean =>
  formatPolicy(statements).replace(/\s/g, '').length <= maxCharacters;

/** Extends the last statement if it has the same `Sid`, which must be unique in a policy. */
const append = (statements: readonly Statement[], addition: Statement): readonly Statement[] => {
  const last = statements.at(-1);
  return last?.Sid === addition.Sid
    ? statements.with(-1, { ...last, Resource: [...last.Resource, ...addition.Resource] })
    : [...statements, addition];
};
