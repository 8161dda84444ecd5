/** An inclusive range of hash slots. */
export type SlotRange = readonly [first: number, last: number];

/** https://valkey.io/topics/cluster-spec/ */
export const slotCount = 16_384;

/** The tag of the only shard in a cache with cluster mode disabled. */
export const singleShardTag = '0';

/** The CRC16 (XMODEM) checksum that Redis Cluster uses to map keys to slots. https://valkey.io/topics/cluster-spec/ */
const crc16 = (text: string): number => {
  let crc = 0;
  for (const byte of new TextEncoder().encode(text)) {
    crc ^= byte << 8;
    for (let bit = 0; bit < 8; bit += 1) crc = crc & 0x8000 ? (crc << 1) ^ 0x1021 : crc << 1;
  }
  return crc & 0xffff;
};

/** Returns the slot of every key that contains `{tag}`. */
export const getSlotForTag = (tag: string): number => crc16(tag) % slotCount;

/** Caches the slots of the tags 0, 1, 2, … as they are needed. Each of 500 shards tries about 500 tags. */
const slots: number[] = [];

/**
 * Returns the first of the tags 0, 1, 2, … whose slot is in one of the ranges. The tag only depends on the ranges, so
 * every Region uses the same key for a shard.
 */
export const findTagForRanges = (ranges: readonly SlotRange[]): string | undefined => {
  // 2^17 numbers cover every slot several times. A shard without slots has no tag.
  for (let number = 0; number < 131_072; number += 1) {
    slots[number] ??= getSlotForTag(String(number));
    const slot = slots[number] ?? 0;
    if (ranges.some(([first, last]) => slot >= first && slot <= last)) return String(number);
  }
  return undefined;
};
