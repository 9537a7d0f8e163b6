/** Lists the pending messages and timers while time is stopped, earliest first, and lets the user run them in any order. */

import type { ReactNode } from 'react';
import {
  type ClusterView,
  type HeldEvent,
  type HeldIntent,
  heldName,
  isSupported,
  type MessageNote,
} from '../../../../core/control/index.ts';
import { leaderTimerName } from '../../../picture/index.ts';
import { scrolledByKeys } from '../input/scrolled-by-keys.ts';

interface WaitingListProps {
  readonly view: Pick<ClusterView, 'held' | 'supports' | 'nodes' | 'links'>;
  readonly mayAct: boolean;
  readonly act: (intent: HeldIntent) => void;
}

export function WaitingList({ view, mayAct, act }: WaitingListProps): ReactNode {
  const { held } = view;
  return (
    <section className="waiting-list">
      <h2 title="the messages and timers that wait, the next one first">Waiting</h2>
      <ol aria-label="Waiting" {...scrolledByKeys}>
        {held.map((event) => (
          <li key={heldName(event)}>
            <span>{textOf(view, event)}</span>
            {mayAct && <Choices view={view} event={event} act={act} />}
            {event.type === 'message' && <small>{detailsOf(event.message)}</small>}
          </li>
        ))}
        {held.length === 0 && <li>Nothing is waiting.</li>}
      </ol>
    </section>
  );
}

function textOf(view: WaitingListProps['view'], event: HeldEvent): ReactNode {
  if (event.type === 'timer') {
    const { node, inMs } = event;
    const name = leaderTimerName(view, node);
    if (name) return `The next ${name} of ${node} is due in ${inMs} ms`;
    return `The timer of ${node} expires in ${inMs} ms`;
  }
  const { from, to, type } = event.message;
  return (
    <>
      <b>{`${from}→${to}`}</b> {type}
    </>
  );
}

function detailsOf({ term, details, isCustom }: MessageNote): string {
  if (isCustom) return details;
  return details === '' ? `term ${term}` : `term ${term}, ${details}`;
}

type ChoicesProps = Omit<WaitingListProps, 'mayAct'> & { readonly event: HeldEvent };

/** The buttons for a pending event. A message can be delivered, lost or delayed; a timer can only be fired. */
function Choices({ view, event, act }: ChoicesProps): ReactNode {
  const button = (type: HeldIntent['type'], label: string, title?: string) => (
    <button type="button" title={title} onClick={() => act({ type, event: heldName(event) })}>
      {label}
    </button>
  );
  if (event.type === 'timer')
    return button('run', leaderTimerName(view, event.node) ? 'Send it' : 'Let it expire');
  return (
    <>
      {button('run', 'Deliver')}
      {button('lose', 'Lose')}
      {isSupported(view, 'delay') && button('delay', 'Delay', 'puts it behind all others')}
    </>
  );
}
