import { type Content, contentOf } from '../aws/services/s3.ts';

/**
 * An RDB file consists of a nine-byte header, records, an end marker and a checksum. Servers skip a checksum of zero.
 */
const headerBytes = 9;
const end: Uint8Array = Uint8Array.of(0xff, 0, 0, 0, 0, 0, 0, 0, 0);

const headerOf = (content: Content): Uint8Array => content.bytes().subarray(0, headerBytes);

/** Merges the files into at most one, because a server can only load a single file. */
export const joined = (contents: readonly Content[]): readonly Content[] => {
  const [first, second] = contents;
  if (!first || !second) return contents;
  const records = contents.map((content) => content.bytes().subarray(headerBytes, -end.length));
  return [contentOf(Buffer.concat([headerOf(first), ...records, end]))];
};

/**
 * Splits one file into several. The last file contains all the keys, because finding record boundaries would require a
 * parser.
 */
export const split = (content: Content, parts: number): readonly Content[] => [
  ...Array.from({ length: parts - 1 }, () => contentOf(Buffer.concat([headerOf(content), end]))),
  content,
];
