import path from 'node:path';
import type { Config } from '../../../functions/contract/config.ts';
import { deploymentNames } from '../../../functions/contract/deployment.ts';
import type { ChangeOptions } from '../../aws/session.ts';
import { readSelectedConfig } from '../../config/load-config.ts';
import { terminal } from '../../output/terminal.ts';
import { shellQuote } from '../../output/text.ts';
import { UsageError } from '../../output/usage-error.ts';
import { synthesiseExport } from './export-files.ts';
import { readIndex, readmeFile, scriptFile } from './export-index.ts';
import { formatSource } from './terraform/blocks.ts';
import { assertSameDeployment, diffExport, hasExportedReadme, listDroppedNames, writeExport } from './write-export.ts';

type ExportOptions = Pick<ChangeOptions, 'config' | 'deployment' | 'dryRun' | 'output'> & { readonly to: string };

const formatDroppedWarning = (names: readonly string[]): string =>
  `If you deploy this export in place of the previous one, the following will no longer be protected: ${names.join(', ')}. A second configuration needs its own name and folder.`;

/**
 * Returns a warning if `compact` has changed since the folder's last export. Terraform's plan would show only a changed
 * template.
 */
export const getLayoutChangeWarning = (folder: string, { compact = false }: Config): string | undefined => {
  const previousIndex = readIndex(folder);
  if (!previousIndex || Boolean(Object(previousIndex.configuration).compact) === compact) return undefined;
  return `The previous export had compact ${compact ? 'off' : 'on'}. If you deploy this export in its place, the function logs will be deleted and many functions will get a different role. Read docs/change.md#turn-compact-on-or-off first.`;
};

const describeReadme = (folder: string): string =>
  hasExportedReadme(folder)
    ? `For its inputs, such as your roles and your pager, see ${path.join(folder, readmeFile)}`
    : `Your own ${readmeFile} was kept. To get the one that lists the module's inputs, rename yours and export again.`;

/** Writes everything needed to deploy a configuration to a folder. Does not call AWS. Throws `UsageError`. */
export const exportStacks = async ({ to, dryRun, output, ...selection }: ExportOptions): Promise<void> => {
  if (to === '') throw new UsageError('--to: expected a folder, such as infra/failover');
  const config = await readSelectedConfig(selection);
  assertSameDeployment(to, config);
  const { index, files } = await synthesiseExport(config);
  const changes = diffExport(to, files);
  const droppedNames = listDroppedNames(to, config);
  if (droppedNames.length > 0) terminal.printMessage({ text: formatDroppedWarning(droppedNames), style: 'warn' });
  const layoutWarning = getLayoutChangeWarning(to, config);
  if (layoutWarning) terminal.printMessage({ text: layoutWarning, style: 'warn' });
  if (!dryRun) writeExport(to, files, changes);

  const stacks = index.stacks.map(({ name }) => name);
  if (output === 'json') return terminal.printData({ folder: to, stacks, ...changes });
  const { write, remove } = changes;
  if (dryRun && write.length + remove.length > 0)
    return terminal.print(
      ...write.map((file) => `Would write ${file}`),
      ...remove.map((file) => `Would remove ${file}`),
    );
  const removalSuffix = remove.length > 0 ? ` and removed ${remove.length} from the previous export` : '';
  terminal.print(
    write.length + remove.length > 0
      ? `Wrote ${write.length} of ${files.size} files to ${to}${removalSuffix}.`
      : `${to} is up to date.`,
    '',
    'Stacks, in deployment order:',
    ...stacks.map((name) => `  ${name}`),
    '',
    'To deploy with Terraform or OpenTofu, add this to your root module:',
    `  module "${deploymentNames(config).stem}" { source = ${formatSource(to)} }`,
    describeReadme(to),
    '',
    'Or with the AWS CLI:',
    `  sh ${shellQuote(path.join(to, scriptFile))}`,
  );
};
