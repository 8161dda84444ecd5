import assert from 'node:assert/strict';
import type { ClusterRef } from '../../../sandbox/aws/services/elasticache.ts';
import { codeUnder, pageOf } from '../../docs/markdown.ts';
import { east, west } from './account.ts';

const manual = pageOf('docs/terraform.md');
const [blocks] = codeUnder(manual, 'Terraform and OpenTofu');
const [forget, swapped = ''] = codeUnder(manual, 'After a separation or a restore');
const [forgetOld, kept = ''] = codeUnder(manual, 'Keep a restored cluster');

export const deny: unknown = JSON.parse(codeUnder(manual, 'A Deny for every tool')[0]);
/** The arguments of the command in the manual. */
export const forgetDeleted: readonly string[] = forget.trim().split(' ').slice(1);

export const forgetReplaced: readonly string[] = forgetOld.trim().split(' ').slice(1);

export const clusterType = 'aws_elasticache_replication_group';
export const groupType = 'aws_elasticache_global_replication_group';

const nodes =
  'description = "ours"\nnum_cache_clusters = 2\nautomatic_failover_enabled = true\nmulti_az_enabled = true';
/** The text that `# …` stands for, by resource name. */
const omitted: Readonly<Record<string, string>> = {
  east: `region = "${east.region}"\n${nodes}`,
  west: `region = "${west.region}"\n${nodes}`,
  catalog: nodes,
};

/** Expands each `# …`, with or without the manual's `lifecycle` block. */
const complete = (code: string, hasBlocks: boolean): string =>
  code.replace(/"(\w+)" \{\n +# …/g, (start, name) =>
    [start, omitted[name], hasBlocks ? blockOf(name) : ''].join('\n'),
  );

/** The manual shows one block for every member. */
const blockOf = (name: string): string => {
  const [, block] = new RegExp(`"${name === 'east' ? 'west' : name}" \\{\\n(.*?)^\\}`, 'ms').exec(blocks) ?? [];
  assert.ok(block, `the manual has no block for ${name}`);
  return block;
};

const original = `
resource "${clusterType}" "east" {
  # …
  replication_group_id = "${east.id}"
  engine               = "valkey"
  node_type            = "cache.r7g.large"
}
resource "${groupType}" "sessions" {
  # …
  global_replication_group_id_suffix = "sessions"
  primary_replication_group_id       = ${clusterType}.east.id
}
resource "${clusterType}" "west" {
  # …
  replication_group_id        = "${west.id}"
  global_replication_group_id = ${groupType}.sessions.global_replication_group_id
}
`;

export const unguarded: string = complete(original, false);
export const guarded: string = complete(original, true);
export const rebuilt: string = complete(swapped, true);
export const keptSpare: string = complete(kept, true);

/** Represents a resource that cannot be updated in place and uses a value from the new primary. */
export const dependent = `
resource "terraform_data" "dependent" {
  triggers_replace = ${clusterType}.west.port
}
`;

export const cacheIn = ({ region, id }: ClusterRef, { hasBlocks = true } = {}): string =>
  complete(
    `
resource "${clusterType}" "catalog" {
  # …
  region                     = "${region}"
  replication_group_id       = "${id}"
  engine                     = "valkey"
  node_type                  = "cache.r7g.large"
  at_rest_encryption_enabled = false
}
`,
    hasBlocks,
  );

export const importOf = (to: string, { region, id }: ClusterRef): string =>
  `import {\nto = ${to}\nid = "${id}@${region}"\n}\n`;
