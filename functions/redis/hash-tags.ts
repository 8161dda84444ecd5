/** A range of hash slots, both ends included. */
export type SlotRange = readonly [first: number, last: number];

/** https://valkey.io/topics/cluster-spec/ */
export const slotCount = 16_384;

/** The tag of the only shard of a cache without cluster mode. */
export const onlyTag = '0';

/** CRC16 (XMODEM), with which Redis Cluster maps keys to slots. https://valkey.io/topics/cluster-spec/ */
const crc16 = (text: string): number => {
  let crc = 0;
  for (const byte of new TextEncoder().encode(text)) {
    crc ^= byte << 8;
    for (let bit = 0; bit < 8; bit += 1) crc = crc & 0x8000 ? (crc << 1) ^ 0x1021 : crc << 1;
  }
  return crc & 0xffff;
};

/** The slot of every key that holds `{tag}`. */
export const slotOf = (tag: string): number => crc16(tag) % slotCount;

/** The slots of the tags 0, 1, 2, …, as far as they were needed. Each of 500 shards tries about 500 tags. */
const slots: number[] = [];

/**
 * The first of the tags 0, 1, 2, … whose slot is in one of the ranges. The tag depends on the ranges alone, so every
 * Region uses the same key for a shard.
 */
export const tagFor = (ranges: readonly SlotRange[]): string | undefined => {
  // 2^17 numbers reach every slot several times; a shard without slots has no tag.
  for (let number = 0; number < 131_072; number += 1) {
    slots[number] ??= slotOf(String(number));
    const slot = slots[number] ?? 0;
    if (ranges.some(([first, last]) => slot >= first && slot <= last)) return String(number);
  }
  return undefined;
};
