/** The features available in each mode of the lab, where students build their own Raft. The UIs hide the rest. */

import type { Capability } from '../../../core/control/index.ts';

const watching = ['raft', 'messages', 'log', 'lines', 'keys'] as const;
const steps = ['run', 'lose', 'timeout', 'kill', 'restart', 'getAndSet'] as const;

export const labSupport = {
  /** The features of `lab up`, which runs a student's nodes as a live cluster. */
  live: [
    ...watching,
    ...steps,
    ...([
      'stop',
      'pause',
      'resume',
      'undo',
      'speed',
      'step',
      'delay',
      'backgroundWrites',
      'shell',
      'clock',
    ] as const),
    ...(['cut', 'partition', 'isolate', 'heal', 'link'] as const),
  ],
  challenge: [...watching, ...steps],
  /** The features available while replaying a failed test, which can be watched but not changed. */
  failure: watching,
} as const satisfies Record<string, readonly Capability[]>;
