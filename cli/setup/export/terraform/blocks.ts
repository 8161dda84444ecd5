import path from 'node:path';
import { type Attribute, formatAttributes, formatBody, indent, toHcl } from './hcl.ts';

/** The blocks that the exported module and the bootstrap module share. */

/** An optional input, whose default is empty. */
export interface Variable {
  readonly name: string;
  readonly type: string;
  readonly description: string;
  readonly isSensitive?: true;
  /** Before Terraform 1.9, a condition can refer only to its own variable. */
  readonly validations: readonly { readonly condition: string; readonly message: string }[];
}

export interface Output {
  readonly name: string;
  readonly description: string;
  readonly expression: string;
}

export const providerBlocks = `terraform {
  required_providers {
    aws = {
      source  = "hashicorp/aws"
      version = ">= 6.0"
    }
  }
}

data "aws_caller_identity" "current" {}
`;

/** For a `lifecycle` block. */
export const formatAccountCheck = (account: string): string => `precondition {
      condition     = data.aws_caller_identity.current.account_id == "${account}"
      error_message = "This export is for account ${account}. Use credentials for that account."
    }`;

export const formatVariable = ({ name, type, description, isSensitive, validations }: Variable): string => {
  const attributes: readonly Attribute[] = [
    ['description', toHcl(description)],
    ['type', type],
    ['default', type.startsWith('map') ? '{}' : '[]'],
    ['nullable', 'false'],
    ...(isSensitive ? [['sensitive', 'true'] as const] : []),
  ];
  const blocks = validations.map(
    ({ condition, message }) =>
      `validation ${formatBody([
        ['condition', condition],
        ['error_message', toHcl(message)],
      ])}`,
  );
  return `variable "${name}" {\n${indent([formatAttributes(attributes), ...blocks].join('\n\n'))}\n}\n`;
};

export const formatOutput = ({ name, description, expression }: Output): string =>
  `output "${name}" ${formatBody([
    ['description', toHcl(description)],
    ['value', expression],
  ])}\n`;

export const formatImport = (address: string, { name, region }: Readonly<Record<'name' | 'region', string>>): string =>
  `import {\n  to = ${address}\n  id = "${name}@${region}"\n}`;

/** The `source` of a module, from the working directory. Terraform treats it as a folder only if it begins with a dot. */
export const formatSource = (folder: string): string =>
  toHcl(`./${path.relative('', folder).replaceAll(path.sep, '/')}`.replace(/^\.\/(?=\.\.)/, ''));
