import * as z from 'zod';

/*
 * The settings that platform teams typically require. Only the stacks read them.
 *
 * A tag is applied to resources of many services, so it must satisfy all of their rules: IAM's character set, keys that
 * are unique regardless of case, and CloudFormation's requirement for a non-empty value.
 * https://docs.aws.amazon.com/IAM/latest/UserGuide/id_tags.html
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/APIReference/API_Tag.html
 */

const tagText = (maxLength: number) =>
  z
    .string()
    .min(1)
    .max(maxLength)
    .refine(
      (text) => /^[\p{L}\p{Z}\p{N}_.:/=+@-]*$/u.test(text),
      'expected text containing only letters, digits, spaces and _ . : / = + - @',
    );

const TagKey = tagText(128).refine(
  (key) => !/^aws:/i.test(key),
  'expected not prefixed with aws:, which is reserved by AWS',
);

const maxTags = 50;

export const Tags = z
  .record(TagKey, tagText(256))
  .refine((tags) => Object.keys(tags).length <= maxTags, `expected at most ${maxTags} tags`)
  .refine((tags) => {
    const keys = Object.keys(tags);
    return new Set(keys.map((key) => key.toLowerCase())).size === keys.length;
  }, 'expected keys that are unique regardless of case, as IAM requires');

/**
 * The name of a managed policy, preceded by its path if it has one. The account and partition are left out, so they
 * cannot be wrong. https://docs.aws.amazon.com/IAM/latest/APIReference/API_CreatePolicy.html
 */
export const PermissionsBoundary = z
  .string()
  .regex(
    /^([\w+=,.@-]+\/)*[\w+=,.@-]{1,128}$/,
    "expected the part after policy/ in the ARN of a policy in this account, such as 'Boundary' or 'platform/Boundary'",
  );

/** https://docs.aws.amazon.com/AmazonCloudWatchLogs/latest/APIReference/API_PutRetentionPolicy.html */
const retentionDays = [
  1, 3, 5, 7, 14, 30, 60, 90, 120, 150, 180, 365, 400, 545, 731, 1096, 1827, 2192, 2557, 2922, 3288, 3653,
] as const;

export const LogRetention = z
  .number()
  .refine(
    (days) => retentionDays.some((allowed) => allowed === days),
    `expected a number of days that CloudWatch Logs supports (${retentionDays.join(', ')})`,
  );

export const defaultLogRetentionDays = 90;
