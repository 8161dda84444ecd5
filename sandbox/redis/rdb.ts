import { contentFromBytes, type ObjectContent } from '../aws/services/s3.ts';

/**
 * An RDB file consists of a nine-byte header, records, an end marker and a checksum. Servers skip a checksum of zero.
 */
const headerBytes = 9;
const trailer: Uint8Array = Uint8Array.of(0xff, 0, 0, 0, 0, 0, 0, 0, 0);

const readHeader = (content: ObjectContent): Uint8Array => content.bytes().subarray(0, headerBytes);

/** Merges the files into at most one, because a server can only load a single file. */
export const mergeRdbFiles = (contents: readonly ObjectContent[]): readonly ObjectContent[] => {
  const [first, second] = contents;
  if (!first || !second) return contents;
  const records = contents.map((content) => content.bytes().subarray(headerBytes, -trailer.length));
  return [contentFromBytes(Buffer.concat([readHeader(first), ...records, trailer]))];
};

/**
 * Splits one file into several. The last file contains all the keys, because finding record boundaries would require a
 * parser.
 */
export const splitRdbFile = (content: ObjectContent, parts: number): readonly ObjectContent[] => [
  ...Array.from({ length: parts - 1 }, () => contentFromBytes(Buffer.concat([readHeader(content), trailer]))),
  content,
];
