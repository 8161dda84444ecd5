import { codeUnder, pageOf } from '../docs/markdown.ts';

const section = (file: string, heading: string): string =>
  pageOf(file)
    .text.split(/^## /m)
    .find((each) => each.startsWith(`${heading}\n`)) ?? '';

const commandsUnder = (file: string, heading: string): readonly string[] =>
  [...section(file, heading).matchAll(/^ {4}(.+?)(?: +#.*)?$/gm)].map(([, line = '']) => line);

const [install = ''] = commandsUnder('README.md', 'Install');
const [init = '', example = '', validate = '', ...rehearsal] = commandsUnder('README.md', 'Rehearse a failover');
const [up = '', proxy = '', haproxy = '', _application, blackout = '', approve = '', status = '', ...rest] = rehearsal;
const [explain = '', heal = '', failBack = ''] = rest;
const [bootstrap = '', _diff, deploy = ''] = commandsUnder('docs/deploy.md', 'Deploy the stacks');
const [initTrial = '', deployTrial = ''] = commandsUnder('docs/trial.md', 'Create a test datastore').slice(-2);

/** The commands in the README's failover walkthrough and in the pages that it links to. */
export const commands = {
  ...{ install, init, example, validate },
  ...{ up, proxy, haproxy, blackout, approve, status, explain, heal, failBack },
  ...{ bootstrap, deploy, initTrial, deployTrial },
};

const [ofExport = '', ofAsset = ''] = commandsUnder('SECURITY.md', 'Check the code');

/** The commands that a reviewer uses to compare the functions' code with the package. */
export const checkCode = { ofExport, ofAsset };

const restoring = commandsUnder('README.md', 'Rehearse a restore');
const [services] = codeUnder(pageOf('README.md'), '2. Start your application as a service');

/** The parts of the README's restore walkthrough that work without an account or an application. */
export const restorePath = {
  example: restoring.find((line) => line.startsWith('cp ')) ?? '',
  services,
  up: restoring.find((line) => line.includes('example-app.mjs')) ?? '',
};

/** The URL that the application gets. */
export const [url = ''] = /redis:\/\/[^`]+/.exec(section('README.md', 'Rehearse a failover')) ?? [];

const [stacks] = codeUnder(pageOf('docs/deploy.md'), 'Deploy the stacks');
const [_alarm, ...settings] = codeUnder(pageOf('docs/deploy.md'), 'Turn on automatic failover');

/** The code for the CDK app, and the settings for automatic failover. */
export const code = { stacks, automatic: settings.join('') };
