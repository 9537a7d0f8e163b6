/** Shows the terms in a sentence on their colours. */

import type { ReactNode } from 'react';
import { termColour } from '../../../picture/index.ts';

export function WithTerms({ text }: { readonly text: string }): ReactNode {
  return text.split(/\b((?:term|epoch) [1-9]\d*)/).map((part, at) =>
    at % 2 === 0 ? (
      part
    ) : (
      <span
        key={String(at)}
        className="term-chip"
        data-term={termColour(Number(part.split(' ')[1]))}
      >
        {part}
      </span>
    ),
  );
}
