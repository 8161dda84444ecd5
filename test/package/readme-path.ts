import { codeUnder, pageOf } from '../docs/markdown.ts';

const section = (file: string, heading: string): string =>
  pageOf(file)
    .text.split(/^## /m)
    .find((each) => each.startsWith(`${heading}\n`)) ?? '';

const commandsIn = (text: string): readonly string[] =>
  [...text.matchAll(/^ {4}(.+?)(?: +#.*)?$/gm)].map(([, line = '']) => line);

const commandsUnder = (file: string, heading: string): readonly string[] => commandsIn(section(file, heading));

const [_inNewFolder, install = ''] = commandsUnder('README.md', 'Install');
const lostRegion = commandsIn(pageOf('docs/tutorial.md').text);
const inTutorial = (text: string): string => lostRegion.find((line) => line.includes(text)) ?? '';
const [init, validate, status, explain] = [
  inTutorial('init'),
  inTutorial('validate'),
  inTutorial('status'),
  inTutorial('explain'),
];
const [example = '', up = '', proxy = '', ...rest] = commandsUnder('docs/rehearse.md', 'A failover through the proxy');
const [haproxy = '', _application, blackout = '', approve = '', heal = '', failBack = ''] = rest;
const [bootstrap = '', _diff, deploy = ''] = commandsUnder('docs/stacks.md', 'Add every stack in one call');
const [initTrial = '', deployTrial = ''] = commandsUnder('docs/trial.md', 'Create a test datastore').slice(-2);

/** The commands in the README and in the pages that it links to. */
export const commands = {
  ...{ install, init, example, validate },
  ...{ up, proxy, haproxy, blackout, approve, status, explain, heal, failBack },
  ...{ bootstrap, deploy, initTrial, deployTrial },
};

const [ofExport = '', ofAsset = ''] = commandsUnder('SECURITY.md', 'Check the code');

/** The commands that a reviewer uses to compare the functions' code with the package. */
export const checkCode = { ofExport, ofAsset };

const restoring = commandsUnder('docs/rehearse.md', 'A failed cache');
const [services] = codeUnder(pageOf('docs/rehearse.md'), 'A failed cache');

/** The parts of the restore rehearsal that work without an account or an application. */
export const restorePath = {
  example: restoring.find((line) => line.startsWith('cp ')) ?? '',
  services,
  up: restoring.find((line) => line.includes('example-app.mjs')) ?? '',
};

/** The same for the tutorial. */
export const lostRegionPath = { example: inTutorial('cp '), up: inTutorial('example-app.mjs') };

/** The URL that the application gets. */
export const [url = ''] = /redis:\/\/[^`]+/.exec(section('docs/rehearse.md', 'A failover through the proxy')) ?? [];

const [stacks] = codeUnder(pageOf('docs/stacks.md'), 'Add every stack in one call');
const [_alarm, ...settings] = codeUnder(pageOf('docs/deploy.md'), 'Turn on automatic failover');

/** The code for the CDK app, and the settings for automatic failover. */
export const code = { stacks, automatic: settings.join('') };
