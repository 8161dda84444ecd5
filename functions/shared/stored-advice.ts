import { type Advice, aws, gdf, joined } from '../contract/advice.ts';
import { gdfVerbs } from '../contract/gdf-verbs.ts';

const command = new RegExp(
  `(\\baws elasticache [a-z -]+ --.*?(?=\`| aws |\\)?\\. |\\)?\\.?$)|(?<=: )gdf (?:--deployment \\w+ )?(?:${gdfVerbs.join('|')})\\b[\\w -]*)`,
);

/**
 * Reads the commands back from a finding, an obstacle or an error of ours. The journal and the output of a run have
 * these only as text, and gdf must add its options: the clusters of a sandbox may have the names of real ones.
 *
 * Never pass it what people typed, such as the reason of a run or of the switch. Pure.
 */
export const storedAdvice = (text: string): Advice =>
  joined(
    text.split(command).map((piece, index) => {
      if (index % 2 === 0) return piece;
      const line = piece.replace(/^\w+ (--deployment \w+ )?/, '');
      return piece.startsWith('aws') ? aws(line) : gdf(line);
    }),
  );
