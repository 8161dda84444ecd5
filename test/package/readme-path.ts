import { pageOf } from '../docs/markdown.ts';

const [, section = ''] = /^## From install to automatic failover$(.*?)^## /ms.exec(pageOf('README.md').text) ?? [];

const lines = [...section.matchAll(/^ {4}(.+?)(?: +#.*)?$/gm)].map(([, line = '']) => line);

const [install = '', init = '', example = '', validate = '', ...rehearsal] = lines;
const [up = '', proxy = '', haproxy = '', _application, blackout = '', approve = '', status = '', ...rest] = rehearsal;
const [heal = '', failBack = '', bootstrap = '', deploy = '', ...deployed] = rest;

/** The commands of the README's path, in their order. `deployed` are those that need a deployment in AWS. */
export const commands = {
  ...{ install, init, example, validate },
  ...{ up, proxy, haproxy, blackout, approve, status, heal, failBack },
  ...{ bootstrap, deploy, deployed },
};

/** The URL that the application gets. */
export const [url = ''] = /redis:\/\/[^`]+/.exec(section) ?? [];

const [stacks = '', automatic = ''] = [...section.matchAll(/^```ts\n(.*?)^```$/gms)].map(([, code]) => code);

/** Its code: what goes into the CDK app, and the settings for automatic failover. */
export const code = { stacks, automatic };
