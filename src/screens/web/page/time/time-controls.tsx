/** Stops, slows and steps the virtual time of the cluster. */

import type { ReactNode } from 'react';
import {
  type DirectAction,
  fasterThan,
  keyTip,
  slowerThan,
  speedText,
} from '../../../../core/control/index.js';

export interface TimeControlsProps {
  readonly speed: number;
  /** Runs an action as if its shortcut key had been pressed. */
  readonly press: (action: DirectAction) => void;
  readonly mayAct: boolean;
  /** True while a lesson is single-stepping the cluster's clock, so that time advances although the speed is 0. */
  readonly isPlayed: boolean;
}

export function TimeControls({ speed, press, mayAct, isPlayed }: TimeControlsProps): ReactNode {
  const isStopped = speed === 0;
  if (!mayAct) return <WatchedTime speed={speed} isPlayed={isPlayed} />;
  const stopped = isPlayed ? 'playing' : 'stopped';
  const doing = (action: DirectAction) => ({
    title: keyTip(action, 'cluster'),
    onClick: () => press(action),
  });
  return (
    <fieldset className="time" aria-label="Time" data-stopped={isStopped ? '' : undefined}>
      <button
        type="button"
        aria-label="Slower"
        disabled={isStopped || slowerThan(speed) === speed}
        {...doing('slower')}
      >
        −
      </button>
      <output aria-label="Speed">
        {isStopped ? stopped : speed === 1 ? 'real time' : speedText(speed)}
      </output>
      <button
        type="button"
        aria-label="Faster"
        disabled={fasterThan(speed) === speed}
        {...doing('faster')}
      >
        +
      </button>
      <button type="button" className={isStopped ? 'primary' : ''} {...doing('stopTime')}>
        {isStopped ? 'Resume time' : 'Stop time'}
      </button>
      <button type="button" disabled={!isStopped} {...doing('step')}>
        Step
      </button>
    </fieldset>
  );
}

function WatchedTime({
  speed,
  isPlayed,
}: Pick<TimeControlsProps, 'speed' | 'isPlayed'>): ReactNode {
  if (speed > 0) return speed === 1 ? null : <output>{speedText(speed)}</output>;
  return <output data-stopped>{isPlayed ? 'time runs' : 'time is stopped'}</output>;
}
