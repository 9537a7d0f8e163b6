/** How a message looks. Its shape shows its kind, and its colour its term. An AppendEntries looks like its entries. */

import type { ReactNode } from 'react';
import type { MessageNote } from '../../../../core/control/index.ts';
import { type MessageKind, messageWords } from '../../../picture/index.ts';
import { useTermColour } from '../use-term-colour.ts';
import { carriedCells } from './carried-cells.ts';
import { LogCell } from './log-cell.tsx';

const disc = (radius: number) => <circle r={radius} />;

const shapes: Readonly<Record<MessageKind | 'lost', ReactNode>> = {
  heartbeat: disc(3.5),
  entries: <path d="M-5-5h10v10h-10z" />,
  vote: <path d="M0-7 7 0 0 7-7 0z" />,
  yes: (
    <>
      {disc(7)}
      <path className="sign" d="M-3.4 0-1 2.8 3.4-2.6" />
    </>
  ),
  no: (
    <>
      <path d="M-6-6h12v12h-12z" />
      <path className="sign" d="M-3-3 3 3M3-3-3 3" />
    </>
  ),
  other: <path d="M0-5.5 5.5 4.5h-11z" />,
  lost: <path className="sign" d="M-5-5 5 5M5-5-5 5" />,
};

export function MessageShape({ kind }: { readonly kind: keyof typeof shapes }): ReactNode {
  return (
    <svg className="message-shape" data-kind={kind} viewBox="-8 -8 16 16" aria-hidden="true">
      {shapes[kind]}
    </svg>
  );
}

interface MessageMarkProps {
  readonly note: MessageNote;
  /** The text beside the shape. May be empty. */
  readonly label: string;
  /** Whether to give the term as a number too. */
  readonly hasTerm: boolean;
  /** True if screen readers get the message in other words. */
  readonly isDecoration?: boolean;
}

export function MessageMark({ note, label, hasTerm, isDecoration }: MessageMarkProps): ReactNode {
  const termColour = useTermColour();
  const { kind } = messageWords(note);
  // A leader repeats its entries to a node that is cut off, and so many cells would hide the wall.
  const cells = carriedCells(note).slice(0, note.isLost ? 1 : undefined);
  const moreCount = note.isLost ? 0 : (note.fields?.entryCount ?? 0) - cells.length;
  const isNumbered = hasTerm && !note.isCustom;
  return (
    <span
      className={label === '' ? 'message-mark' : 'message-mark labelled'}
      aria-hidden={isDecoration}
      data-kind={kind}
      data-term={termColour(note.term)}
    >
      {cells.length === 0 && <MessageShape kind={kind} />}
      {cells.map(({ index, term }) => (
        <LogCell key={index} term={term} state="plain" />
      ))}
      {label === '' && moreCount > 0 && <small>…</small>}
      {label === '' && isNumbered && cells.length === 0 && <small>{note.term}</small>}
      {label !== '' && (
        <span>
          {label} {isNumbered && <small>term {note.term}</small>}
        </span>
      )}
    </span>
  );
}
