const rule = (changes: object = {}) => ({
  cache: 'sessions',
  region: 'us-east-1',
  security_group_id: 'sg-0a1b2c3d',
  port: 6379,
  ...changes,
});

/** Wrong inputs, keyed by a part of the message that each gets. */
export const mistakes: Readonly<Record<string, object>> = {
  "In operator_role_names, use each role's name": { operator_role_names: ['arn:aws:iam::111122223333:role/on-call'] },
  'Remove the AWSReservedSSO_ roles from reader_role_names': { reader_role_names: ['AWSReservedSSO_Read_0123'] },
  'a cache with IAM authentication. This export has sessions': { task_role_names: { catalog: ['web'] } },
  "In task_role_names, use each role's name": { task_role_names: { sessions: ['service-role/web'] } },
  'the keys of pager_urls must be us-east-1, us-west-2': { pager_urls: { 'us-east-1': 'https://127.0.0.1/a' } },
  'a URL that begins with https://': { pager_urls: { 'us-east-1': 'KEY', 'us-west-2': 'KEY' } },
  'each cache must be one of sessions, catalog': { ingress_rules: [rule({ cache: 'carts' })] },
  'each security_group_id must be an ID': { ingress_rules: [rule({ security_group_id: 'caches' })] },
  "each port must be the cache's port": { ingress_rules: [rule({ port: 0 })] },
  'list each cache once per Region': { ingress_rules: [rule(), rule({ security_group_id: 'sg-0b' })] },
};

/** Preconditions find these. They are evaluated only after every variable is valid. */
export const conflicts: typeof mistakes = {
  'cannot be in both pipeline_role_names and operator_role_names': {
    pipeline_role_names: ['admin'],
    operator_role_names: ['admin'],
  },
  'sessions/eu-west-1 is not a Region': { ingress_rules: [rule({ region: 'eu-west-1' })] },
  'has the same rule as another cache': { ingress_rules: [rule(), rule({ cache: 'catalog' })] },
};
