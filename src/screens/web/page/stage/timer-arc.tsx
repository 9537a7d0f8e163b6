/** The election timer of a node as an arc around it, which runs out unless a heartbeat refills it. */

import type { ReactNode } from 'react';
import type { NodeReport } from '../../../../core/control/index.ts';

interface TimerArcProps {
  readonly timer: NonNullable<NodeReport['electionTimer']>;
}

/** The arc shows the time left as a fraction of the timeout. It glides from report to report. */
export function TimerArc({ timer: { leftMs, timeoutMs } }: TimerArcProps): ReactNode {
  const share = Math.max(0, Math.min(1, leftMs / timeoutMs));
  return (
    <svg className="timer-arc" viewBox="-50 -50 100 100" aria-hidden="true">
      <circle className="timer-track" r={47} />
      <circle
        className="timer"
        r={47}
        pathLength={1}
        strokeDasharray="1 1"
        strokeDashoffset={1 - share}
      />
    </svg>
  );
}
