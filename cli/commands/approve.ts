import { command, reasonText } from '../options.ts';

export const approve = command('approve', {
  summary: 'answer a run that asks people',
  about:
    'Shows what a run asks, with its evidence, and answers it once you have typed the name of the datastore. An approval counts once, for exactly what is shown. A run that somebody started by hand must be approved by somebody else.',
  examples: ['gdf approve sessions', "gdf approve sessions --decline --reason 'us-east-1 is coming back'"],
})
  .argument('[datastore]', 'may be left out where there is only one')
  .option('--decline', 'say no')
  .option('--reason <text>', 'why, for everybody who reads of it', reasonText)
  .option('--by <name>', 'your name (default: your login)')
  .option('--region <region>', 'the Region that asks, where several do')
  .option('--yes', 'do not ask for the name of the datastore')
  .action(async (name, { by, ...options }) => {
    const { answerQuestion } = await import('../operator/answer-question.ts');
    const { personNamed } = await import('../operator/person.ts');
    process.exitCode = await answerQuestion({ ...options, by: personNamed(by) }, name);
  });
