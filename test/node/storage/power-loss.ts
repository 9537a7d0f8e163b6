/** What a power loss can leave of a write that was not synced. */

export const sectorBytes = 512;

/**
 * Yields the bytes that a file may hold at `position`, where `before` was being overwritten with `written`: each choice
 * of written sectors, and unless `extent` is `sectors`, the write up to each byte.
 */
export function* powerLossImages(
  before: Buffer,
  written: Buffer,
  position: number,
  extent: 'sectors' | 'bytes' = 'bytes',
): Generator<Buffer> {
  const lead = position % sectorBytes;
  const sectors = Math.ceil((lead + written.length) / sectorBytes);
  for (let choice = 0; choice < 2 ** sectors; choice += 1) {
    const image = Buffer.from(before);
    for (let sector = 0; sector < sectors; sector += 1) {
      const from = Math.max(0, sector * sectorBytes - lead);
      if (choice & (1 << sector))
        written.copy(image, from, from, (sector + 1) * sectorBytes - lead);
    }
    yield image;
  }
  if (extent === 'sectors') return;
  for (let length = 1; length < written.length; length += 1)
    yield Buffer.concat([written.subarray(0, length), before.subarray(length)]);
}
