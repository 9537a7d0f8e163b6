/** A drop-down for starting or leaving a lesson. Hidden if no lessons are available. */

import { type ReactNode, useSyncExternalStore } from 'react';
import { workshop, workshopIn } from '../../../lesson/index.ts';
import type { TeachingCluster } from '../sources/shown-cluster.ts';
import { downloadReport } from './download-report.ts';

const groups = [
  { track: 'core', label: 'Core path, in this order' },
  { track: 'advanced', label: 'Advanced, in any order' },
  { track: null, label: 'More lessons' },
  { track: 'workshop', label: workshop.title },
] as const;
/** The prefix of an option that takes a lesson as part of the workshop. No lesson's name has a slash. */
const inWorkshop = 'workshop/';
const continuing = '/continue';
const reporting = '/report';

export function LessonPicker({ cluster }: { cluster: TeachingCluster }): ReactNode {
  const { lessons, mayAct } = useSyncExternalStore(cluster.subscribe, cluster.state);
  if (!lessons || !mayAct) return null;
  return (
    <select
      className="lesson-picker"
      aria-label="Lesson"
      value={`${lessons.isWorkshop ? inWorkshop : ''}${lessons.current ?? ''}`}
      onChange={({ currentTarget }) => {
        const name = currentTarget.value.replace(inWorkshop, '');
        const isWorkshop = name !== currentTarget.value;
        if (name === continuing) cluster.teach({ type: 'continue' });
        else if (name === reporting && lessons.finished) downloadReport(lessons.finished);
        else cluster.teach(name === '' ? { type: 'leave' } : { type: 'begin', name, isWorkshop });
      }}
    >
      <option value="">{lessons.current === null ? 'Lessons' : 'Leave the lesson'}</option>
      {lessons.left && (
        <option value={continuing}>
          Continue at step {lessons.left.step}: {lessons.left.title}
        </option>
      )}
      {lessons.finished && (
        <option value={reporting}>Download the report: {lessons.finished.title}</option>
      )}
      {groups.map(({ track, label }) => {
        const isWorkshop = track === 'workshop';
        const all = lessons.lessons;
        const listed = isWorkshop ? workshopIn(all) : all.filter((one) => one.track === track);
        const options = listed.map(({ name, title }, at) => (
          <option key={name} value={isWorkshop ? inWorkshop + name : name}>
            {track === 'core' || isWorkshop ? `${at + 1}. ${title}` : title}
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
