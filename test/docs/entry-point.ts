import { codeUnder, pageOf } from './markdown.ts';

const [container] = codeUnder(pageOf('docs/url.md'), 'Add a password or a database number');

/** The manual's entry point that puts a password into `REDIS_URL`, as ECS would pass it to the container. */
export const { entryPoint }: { entryPoint: readonly string[] } = JSON.parse(container);
