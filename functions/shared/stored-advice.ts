import { type Advice, aws, gdf, joined } from '../contract/advice.ts';
import { gdfVerbs } from '../contract/gdf-verbs.ts';

const command = new RegExp(
  `(\\baws elasticache [a-z -]+ --.*?(?=\`| aws |\\)?\\. |\\)?\\.?$)|(?<=: )gdf (?:--deployment \\w+ )?(?:${gdfVerbs.join('|')})\\b[\\w -]*)`,
);

/**
 * Recovers the commands from a stored finding, blocker or error. The journal and a run's output only contain them as
 * text, but gdf must add its options to them, because a sandbox's clusters may have the same names as real ones.
 *
 * Never pass user input to this function, such as the reason for a run or for the automation switch. Pure.
 */
export const storedAdvice = (text: string): Advice =>
  joined(
    text.split(command).map((piece, index) => {
      if (index % 2 === 0) return piece;
      const line = piece.replace(/^\w+ (--deployment \w+ )?/, '');
      return piece.startsWith('aws') ? aws(line) : gdf(line);
    }),
  );
