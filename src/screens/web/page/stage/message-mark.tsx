/** The icon of a message. Its shape and label show the kind of message, and its colour the term, unless it is a refusal. */

import type { ReactNode } from 'react';
import type { MessageKind } from '../../../picture/index.js';

const paths: Readonly<Record<MessageKind | 'lost', string>> = {
  heartbeat: 'M-3.5 0a3.5 3.5 0 1 0 7 0a3.5 3.5 0 1 0-7 0',
  entries: 'M-5-5h10v10h-10z',
  vote: 'M0-6.5 6.5 0 0 6.5-6.5 0z',
  yes: 'M-5 0-1.5 4 5-4',
  no: 'M-3-3 3 3M3-3-3 3',
  other: 'M0-5.5 5.5 4.5h-11z',
  lost: 'M-5-5 5 5M5-5-5 5',
};

interface MessageMarkProps {
  readonly kind: MessageKind | 'lost';
  /** The text beside the message's icon. Empty to draw only the icon. */
  readonly label: string;
}

export function MessageMark({ kind, label }: MessageMarkProps): ReactNode {
  return (
    <span className={label === '' ? 'message-mark' : 'message-mark labelled'} data-kind={kind}>
      <svg viewBox="-7 -7 14 14" aria-hidden="true">
        <path d={paths[kind]} />
      </svg>
      {label}
    </span>
  );
}
