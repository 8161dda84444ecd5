/**
 * Parses JSON, or returns undefined if the text is not JSON. The parser's error is discarded, because it may quote a
 * secret.
 */
export const parseJson = (text: string | undefined): unknown => {
  try {
    return text === undefined ? undefined : JSON.parse(text);
  } catch {
    return undefined;
  }
};
