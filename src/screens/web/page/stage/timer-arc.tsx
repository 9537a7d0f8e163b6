/** The election timer of a node as an arc around it, which runs out unless a heartbeat refills it. */

import { type ReactNode, useEffect, useRef } from 'react';
import type { NodeReport } from '../../../../core/control/index.js';

interface TimerArcProps {
  readonly timer: NonNullable<NodeReport['electionTimer']>;
  readonly fullMs: number | null | undefined;
  readonly radius: number;
  readonly speed: number;
}

/** The arc shows the time left as a fraction of `fullMs`, or else of the timeout, and is animated between updates. */
export function TimerArc({ timer, fullMs, radius, speed }: TimerArcProps): ReactNode {
  const ref = useRef<SVGCircleElement>(null);
  const share = Math.max(0, Math.min(1, timer.leftMs / (fullMs ?? timer.timeoutMs)));
  useEffect(() => {
    if (speed === 0) return;
    const running = ref.current?.animate(
      [{ strokeDashoffset: 1 - share }, { strokeDashoffset: 1 }],
      { duration: timer.leftMs / speed, fill: 'forwards' },
    );
    return () => running?.cancel();
  }, [timer, share, speed]);
  return (
    <g transform="rotate(-90)">
      <circle className="timer-track" r={radius} />
      <circle
        ref={ref}
        className="timer"
        r={radius}
        pathLength={1}
        strokeDasharray="1 1"
        strokeDashoffset={1 - share}
      />
    </g>
  );
}
