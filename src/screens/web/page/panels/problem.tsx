/** A dismissible error banner. */

import type { ReactNode } from 'react';
import { useKeys } from '../input/use-keys.ts';

interface ProblemProps {
  readonly text: string;
  readonly onClose: () => void;
}

export function Problem({ text, onClose }: ProblemProps): ReactNode {
  useKeys((key) => {
    if (key === 'Escape') onClose();
    return key === 'Escape';
  });
  return (
    <p className="trouble" role="alert">
      {text}{' '}
      <button type="button" aria-label="Close" title="Esc" onClick={onClose}>
        ×
      </button>
    </p>
  );
}
