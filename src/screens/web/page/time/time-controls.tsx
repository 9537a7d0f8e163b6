/** Stops, slows and steps the virtual time of the cluster. */

import type { ReactNode } from 'react';
import { keyTip, presetSpeeds, speedText } from '../../../../core/control/index.ts';
import { repeatable } from '../input/double-clicks.ts';
import type { PageControls } from '../input/use-controls.ts';

interface TimeControlsProps {
  readonly speed: number;
  readonly controls: PageControls;
  readonly mayAct: boolean;
  /** True while a lesson is single-stepping the cluster's clock, so that time advances although the speed is 0. */
  readonly isPlayed: boolean;
}

export function TimeControls({ speed, controls, mayAct, isPlayed }: TimeControlsProps): ReactNode {
  const isStopped = speed === 0;
  if (!mayAct) return <WatchedTime speed={speed} isPlayed={isPlayed} />;
  const doing = (action: 'stopTime' | 'step') => ({
    title: keyTip(action, 'cluster'),
    onClick: () => controls.press(action),
  });
  const speeds = [...new Set([...presetSpeeds, speed])].sort((a, b) => b - a);
  return (
    <fieldset className="time" aria-label="Time">
      <button type="button" {...doing('stopTime')}>
        {isStopped ? 'Resume time' : 'Stop time'}
      </button>
      {isStopped ? (
        <button type="button" {...doing('step')} {...repeatable}>
          Step
        </button>
      ) : (
        <select
          aria-label="Speed"
          title="the speed of time ([ and ])"
          value={speed}
          onChange={({ currentTarget }) =>
            controls.act({ type: 'speed', factor: Number(currentTarget.value) })
          }
        >
          {speeds.map((one) => (
            <option key={one} value={one}>
              {speedText(one)}
            </option>
          ))}
        </select>
      )}
    </fieldset>
  );
}

function WatchedTime({
  speed,
  isPlayed,
}: Pick<TimeControlsProps, 'speed' | 'isPlayed'>): ReactNode {
  if (speed > 0) return speed === 1 ? null : <output>{speedText(speed)}</output>;
  return isPlayed ? <output>time runs</output> : null;
}
