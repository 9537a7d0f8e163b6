/** The buttons for the player's moves: acting on a node or on a pending message, or letting time run. */

import type { ReactNode } from 'react';
import { termColour } from '../../../screens/picture/index.ts';
import { repeatable } from '../../../screens/web/page/index.ts';
import {
  type EntriesText,
  type LabMoment,
  type LabNodeState,
  type LabStep,
  labMessageText,
  letTimeRun,
  messageMoves,
  nodeMoves,
  type StepRecord,
  type WaitingMessage,
} from '../../harness/index.ts';

interface Taking {
  readonly onTake: (step: LabStep) => void;
  readonly entriesText?: EntriesText | undefined;
}

/** Shows the moves that the player can make next. `records` starts where the challenge's scripted setup ends. */
export function MovePanel(props: Taking & { readonly records: readonly StepRecord[] }): ReactNode {
  const { records, onTake, entriesText } = props;
  const moment = records.at(-1)?.after;
  if (!moment) return null;
  const move = moveButtons(onTake);
  const timeTip = 'All messages arrive and timers fire, until a leader stays in office';
  const sentIn = (waiting: WaitingMessage) =>
    records.findIndex(({ after }) => after.messages.includes(waiting));
  return (
    <>
      <ul className="node-moves" aria-label="Nodes">
        {moment.nodes.map((node) => (
          <NodeRow key={node.id} {...{ moment, node, onTake }} />
        ))}
      </ul>
      <div className="lab-buttons waiting-head">
        <h2>Messages {moment.messages.length > 1 && <small>newest first</small>}</h2>
        {move('Let time run', letTimeRun, timeTip)}
      </div>
      <ol className="message-moves" aria-label="Waiting messages">
        {moment.messages.toReversed().map((waiting) => (
          <MessageRow
            key={waiting.number}
            {...{ moment, waiting, onTake, entriesText }}
            sentIn={sentIn(waiting)}
          />
        ))}
        {moment.messages.length === 0 && (
          <li className="none">
            No message is waiting. A timeout, a heartbeat or a write sends some.
          </li>
        )}
      </ol>
    </>
  );
}

/** Returns a function that renders the button for one move. A null `step` disables it. */
function moveButtons(onTake: Taking['onTake']) {
  return (label: string, step: LabStep | null, tip: string) => (
    <button
      type="button"
      title={tip}
      aria-disabled={!step}
      onClick={() => step && onTake(step)}
      {...(label === 'Write' && repeatable)}
    >
      {label}
    </button>
  );
}

function NodeRow(props: Taking & { moment: LabMoment; node: LabNodeState }): ReactNode {
  const { moment, node } = props;
  const move = moveButtons(props.onTake);
  const { id, isRunning, role, currentTerm, timerDueMs } = node;
  const { timer, write, kill, restart } = nodeMoves(moment, node);
  const leads = timer?.type === 'heartbeat';
  const writeTip = write ? `A client sends a SET to ${id}` : 'Only a leader takes writes';
  const leftMs = Math.round((timerDueMs ?? 0) - moment.nowMs);
  return (
    <li>
      <fieldset aria-label={id}>
        <p data-term={termColour(currentTerm)}>
          <b>{id}</b> {isRunning ? role : 'dead'}
          {isRunning && !leads && <small>times out in {leftMs} ms</small>}
        </p>
        <div className="lab-buttons">
          {leads
            ? move('Heartbeat', timer, `${id} sends AppendEntries to all others`)
            : move('Time out', timer, `${id} starts an election now`)}
          {move('Write', write, writeTip)}
          {move('Kill', kill, `${id} stops, and keeps only its disk`)}
          {move('Restart', restart, `${id} forgets all that is not on its disk, and starts again`)}
        </div>
      </fieldset>
    </li>
  );
}

interface MessageRowProps extends Taking {
  readonly moment: LabMoment;
  readonly waiting: WaitingMessage;
  readonly sentIn: number;
}

function MessageRow({ moment, waiting, sentIn, onTake, entriesText }: MessageRowProps): ReactNode {
  const { src, dest, body } = waiting;
  const { deliver, oneWay, firstEntry, drop } = messageMoves(moment, waiting);
  const text = labMessageText(body, entriesText);
  const move = moveButtons(onTake);
  const deliverTip = deliver ? 'It arrives, and so does any reply' : `${dest} is dead`;
  const firstEntryTip = 'It arrives with only its first entry, and so does the reply';
  return (
    <li>
      <fieldset aria-label={`${src} to ${dest}: ${text}, from step ${sentIn}`}>
        <p data-term={termColour(Number(body.term))}>
          <b>
            {src} → {dest}
          </b>{' '}
          {text}
        </p>
        <div className="lab-buttons">
          {move('Deliver', deliver, deliverTip)}
          {oneWay && move('One way', oneWay, 'It arrives, and its reply waits')}
          {firstEntry && move('First entry', firstEntry, firstEntryTip)}
          {move('Drop', drop, 'It is lost')}
          <small>from step {sentIn}</small>
        </div>
      </fieldset>
    </li>
  );
}
