import { type Advice, aws, gdf, joinAdvice } from '../contract/advice.ts';
import { gdfVerbs } from '../contract/gdf-verbs.ts';

const commandPattern = new RegExp(
  `(\\baws elasticache [a-z -]+ --.*?(?=\`| aws |\\)?\\. |\\)?\\.?$)|(?<=: )gdf (?:--deployment \\w+ )?(?:${gdfVerbs.join('|')})\\b[\\w -]*)`,
);

/**
 * Recovers the commands from a stored finding, blocker or error. The journal and a run's output only contain them as
 * text, but gdf must add its options to them, because a sandbox's clusters may have the same names as real ones.
 *
 * Never pass user input to this function, such as the reason for a run or for the automation switch. Pure.
 */
export const parseStoredAdvice = (text: string): Advice =>
  joinAdvice(
    text.split(commandPattern).map((piece, index) => {
      if (index % 2 === 0) return piece;
      const line = piece.replace(/^\w+ (--deployment \w+ )?/, '');
      return piece.startsWith('aws') ? aws(line) : gdf(line);
    }),
  );
