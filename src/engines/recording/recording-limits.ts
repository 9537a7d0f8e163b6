/** The limits of a recording, far above what a cluster writes. A recording may come from anybody. */

import type { ShapeLimits } from '../../core/base/index.js';

export const recordingLimits = {
  lineLengthMax: 16 * 1024 ** 2,
  /** Of the JSON of one line. */
  shape: { depthMax: 32, itemsMax: 10_000, textLengthMax: 65_536 } satisfies ShapeLimits,
  /** Ten years. */
  durationMsMax: 3650 * 24 * 3_600_000,
  /** The nodes at one time, and the different ids in all. */
  nodeIdsMax: 64,
} as const;
