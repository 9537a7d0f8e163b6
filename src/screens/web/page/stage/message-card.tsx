/** A popup with the fields of one message, and buttons to deliver or drop it while it is pending. */

import { type ReactNode, useEffect, useRef } from 'react';
import type { HeldIntent, MessageNote } from '../../../../core/control/index.ts';
import { fieldRows, messageTitle } from '../../../picture/index.ts';
import { useTermColour } from '../use-term-colour.ts';
import { messageName } from './travelling-message.tsx';

interface MessageCardProps {
  readonly note: MessageNote;
  /** The side of the cluster drawing on which the popup appears. */
  readonly side: 'left' | 'right';
  /** Delivers or drops the message. Null unless stopped time is holding it back and the page may change the cluster. */
  readonly onChange: ((type: HeldIntent['type']) => void) | null;
  readonly onClose: () => void;
}

export function MessageCard({ note, side, onChange, onClose }: MessageCardProps): ReactNode {
  const termColour = useTermColour();
  const ref = useRef<HTMLElement>(null);
  // If the popup was opened by keyboard, move the focus into it, and restore the focus on close.
  useEffect(() => {
    const opener = document.activeElement;
    if (!(opener instanceof HTMLElement) || !opener.matches('.message:focus-visible')) return;
    ref.current?.querySelector('button')?.focus();
    return () => opener.focus();
  }, []);
  const rows = note.isCustom ? [] : fieldRows(note);
  const hasMoreToSay = rows.length === 1 || !note.fields || note.fields.success === false;
  return (
    <section
      ref={ref}
      className={`message-card ${side}`}
      aria-label={`Fields of ${messageName(note)}`}
    >
      <h2 data-term={termColour(note.term)}>
        {messageTitle(note.type)}{' '}
        <small>
          {note.from} → {note.to}
        </small>
      </h2>
      <dl>
        {rows.map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
      {hasMoreToSay && <p>{note.details}</p>}
      {note.isLost && <p className="lost">This message was lost.</p>}
      <div className="actions">
        {onChange && (
          <>
            <button type="button" onClick={() => onChange('run')}>
              Deliver
            </button>
            <button type="button" onClick={() => onChange('lose')}>
              Lose
            </button>
          </>
        )}
        <button type="button" onClick={onClose}>
          Close
        </button>
      </div>
    </section>
  );
}
