/** Limits for reading a recording, which is untrusted input. They are far above what a cluster writes. */

import type { ShapeLimits } from '../../core/base/index.js';

export const recordingLimits = {
  lineLengthMax: 16 * 1024 ** 2,
  /** Limits on the JSON value of one line. */
  shape: { depthMax: 32, itemsMax: 10_000, textLengthMax: 65_536 } satisfies ShapeLimits,
  /** The longest recording that is accepted: ten years. */
  durationMsMax: 3650 * 24 * 3_600_000,
  /** Limits both the nodes in one view and the distinct node ids in the whole recording. */
  nodeIdsMax: 64,
} as const;
