import { pageOf } from '../docs/markdown.ts';

const [, section = ''] = /^## From install to automatic failover$(.*?)^## /ms.exec(pageOf('README.md').text) ?? [];

const lines = [...section.matchAll(/^ {4}(.+?)(?: +#.*)?$/gm)].map(([, line = '']) => line);

const [install = '', init = '', up = '', blackout = '', approve = '', status = '', ...inAws] = lines;
const [bootstrap = '', deploy = '', ...deployed] = inAws;

/** The commands of the README's path, in their order. `deployed` are those that need a deployment in AWS. */
export const commands = { install, init, up, blackout, approve, status, bootstrap, deploy, deployed };

const [stacks = '', automatic = ''] = [...section.matchAll(/^```ts\n(.*?)^```$/gms)].map(([, code]) => code);

/** Its code: what goes into the CDK app, and the settings for automatic failover. */
export const code = { stacks, automatic };
