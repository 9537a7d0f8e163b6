/** Replaces the lesson panel while the user has rewound, because the lesson describes events that come later. */

import { type ReactNode, useSyncExternalStore } from 'react';
import { lessonActionOf } from '../../../../core/control/index.ts';
import { useKeys } from '../input/use-keys.ts';
import type { TeachingCluster } from '../sources/shown-cluster.ts';

interface LessonAtPresentProps {
  readonly cluster: TeachingCluster;
  readonly onReturn: () => void;
}

export function LessonAtPresent({ cluster, onReturn }: LessonAtPresentProps): ReactNode {
  const lessons = useSyncExternalStore(cluster.subscribe, () => cluster.state().lessons);
  useKeys((key) => {
    const isNext = lessonActionOf(key, 'page', false) === 'go';
    if (isNext) onReturn();
    return isNext;
  }, 'first');
  if (lessons?.current == null) return null;
  return (
    <section className="lesson" aria-label="Lesson">
      <h2>An earlier moment</h2>
      <div className="lesson-card">
        <p>The lesson goes on where you left it.</p>
      </div>
      <div className="lesson-actions">
        <button type="button" className="primary" onClick={onReturn}>
          Back to the lesson
        </button>
      </div>
    </section>
  );
}
