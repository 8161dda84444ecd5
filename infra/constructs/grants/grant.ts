import type { PolicyStatementProps } from 'aws-cdk-lib/aws-iam';

/**
 * A named permission, with the environment variables that point the function to its target. A grant has no statements
 * if nothing is configured that needs it.
 */
export interface Grant {
  readonly statements: readonly Statement[];
  readonly environment?: Readonly<Record<string, string>>;
}

export interface Statement extends PolicyStatementProps {
  /** The purpose of the statement. The IAM console shows it, including when you analyse a denied call. */
  readonly sid: string;
  readonly actions: string[];
  readonly resources: string[];
  /** The reason why the wildcard cannot be narrowed. It is passed to cdk-nag for exactly these resources. */
  readonly because?: string;
}

/**
 * The maximum total length of the ARNs in one statement. The CDK distributes a role's statements across several managed
 * policies but never splits a statement, and a managed policy is limited to 6,144 characters.
 * https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_iam-quotas.html
 */
const maxCharacters = 4500;

/** Splits a list into parts that each fit in one statement. */
export const splitForStatements = <T>(
  items: readonly T[],
  getLength: (item: T) => number,
): readonly (readonly T[])[] => {
  const parts: T[][] = [];
  let length = Number.POSITIVE_INFINITY;
  for (const item of items) {
    length += getLength(item);
    if (length <= maxCharacters) parts.at(-1)?.push(item);
    else {
      parts.push([item]);
      length = getLength(item);
    }
  }
  return parts;
};

/** The Sid for one part of a split statement. `index` is zero-based. */
export const getPartSid = (sid: string, index: number): string => (index === 0 ? sid : `${sid}Part${index + 1}`);

/** Creates a grant for these actions on these resources. If there are no resources, it has no statements. */
export const grant = (statement: Statement, environment?: Readonly<Record<string, string>>): Grant => ({
  statements: splitForStatements(statement.resources, (arn) => arn.length + 3).map((resources, index) => ({
    ...statement,
    sid: getPartSid(statement.sid, index),
    resources: [...resources],
  })),
  ...(environment ? { environment } : {}),
});

/** Combines several grants into one, dropping their environment variables. */
export const combineGrants = (...grants: readonly Grant[]): Grant => ({
  statements: grants.flatMap((item) => item.statements),
});
