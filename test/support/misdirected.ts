import { commands } from '../../cli/commands/program.ts';

const verbs = commands.map((command) => command.name()).join('|');

/** Each of these patterns refers to the unnamed deployment. */
const ofTheUnnamed = [
  new RegExp(`\\bgdf (${verbs})\\b(?![^\\n\`]*--deployment)`, 'g'),
  /(?<=^|\s)["`](failover|failover-approval|game-day|backup|restore)["`](?!:)/g,
  /:(stateMachine|execution):(failover|game-day|backup|restore)/g,
  /\/failover\/[\w<>-]+\/(switch|acknowledged)/g,
  /(?<![\w-])failover-(\*|Reconcile|Witness|pager|chat|backups|copies|flags|takeover|executions|reconcile|us-|<)/g,
];

/** Returns the commands and names in a named deployment's text that would reach a different deployment. */
export const misdirectedIn = (text: string): readonly string[] =>
  ofTheUnnamed.flatMap((form) => text.match(form) ?? []);
