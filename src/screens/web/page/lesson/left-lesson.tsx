/** Offers to continue a lesson that was left before its end, perhaps by a slip of the finger. */

import { type ReactNode, useEffect, useState } from 'react';
import { actionOf, keyOf, lessonActionOf } from '../../../../core/control/index.ts';
import type { ControllerState } from '../../../lesson/index.ts';
import { useKeys } from '../input/use-keys.ts';

interface LeftLessonProps {
  readonly left: NonNullable<ControllerState['left']>;
  /** The result of the user's latest action on the cluster. */
  readonly note: object | null;
  readonly onContinue: () => void;
  readonly onDismiss: () => void;
}

export function LeftLesson({ left, note, onContinue, onDismiss }: LeftLessonProps): ReactNode {
  const [earlierNote] = useState(note);
  // Continuing replaces the cluster, so Space must not do that to someone who has begun to experiment.
  useEffect(() => {
    if (note !== null && note !== earlierNote) onDismiss();
  });
  useKeys((key) => {
    const isNext = lessonActionOf(key, 'page', false) === 'go';
    if (isNext) onContinue();
    else if (actionOf(key, 'cluster', 'page') === 'back') onDismiss();
    return isNext;
  }, 'first');
  return (
    <section className="welcome" aria-label="Where you left off">
      <p>
        You have left the lesson <b>{left.title}</b>
      </p>
      <div>
        <button
          type="button"
          className="primary"
          title={keyOf('go', 'lesson')}
          onClick={onContinue}
        >
          Continue at step {left.step}
        </button>
        <button type="button" title={keyOf('back', 'cluster')} onClick={onDismiss}>
          Stay on the dashboard
        </button>
      </div>
    </section>
  );
}
