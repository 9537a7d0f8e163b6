/** A drop-down for starting or leaving a lesson. Hidden if no lessons are available. */

import { type ReactNode, useSyncExternalStore } from 'react';
import type { TeachingCluster } from '../sources/shown-cluster.js';

const groups = [
  { track: 'core', label: 'Core path, in this order' },
  { track: 'advanced', label: 'Advanced, in any order' },
  { track: null, label: 'More lessons' },
] as const;

export function LessonPicker({ cluster }: { cluster: TeachingCluster }): ReactNode {
  const { lessons, mayAct } = useSyncExternalStore(cluster.subscribe, cluster.state);
  if (!lessons || !mayAct) return null;
  return (
    <select
      className="lesson-picker"
      aria-label="Lesson"
      value={lessons.current ?? ''}
      onChange={({ currentTarget }) => {
        const name = currentTarget.value;
        cluster.teach(name === '' ? { type: 'leave' } : { type: 'begin', name });
      }}
    >
      <option value="">{lessons.current === null ? 'Start a lesson' : 'Leave the lesson'}</option>
      {groups.map(({ track, label }) => {
        const options = lessons.lessons
          .filter((one) => one.track === track)
          .map(({ name, title }, at) => (
            <option key={name} value={name}>
              {track === 'core' ? `${at + 1}. ${title}` : title}
            </option>
          ));
        return (
          options.length > 0 && (
            <optgroup key={label} label={label}>
              {options}
            </optgroup>
          )
        );
      })}
    </select>
  );
}
