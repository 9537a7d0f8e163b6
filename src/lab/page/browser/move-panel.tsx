/** The buttons for the player's moves: acting on a node or on a pending message, or letting time run. */

import type { ReactNode } from 'react';
import { termColour } from '../../../screens/picture/index.js';
import {
  type LabMoment,
  type LabNodeState,
  type LabStep,
  labMessageText,
  letTimeRun,
  messageMoves,
  nodeMoves,
  type StepRecord,
  type WaitingMessage,
} from '../../harness/index.js';

interface Taking {
  readonly onTake: (step: LabStep) => void;
}

/** Shows the moves that the player can make next. `records` starts where the challenge's scripted setup ends. */
export function MovePanel(props: Taking & { readonly records: readonly StepRecord[] }): ReactNode {
  const { records, onTake } = props;
  const moment = records.at(-1)?.after;
  if (!moment) return null;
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
        <Move
          step={letTimeRun}
          onTake={onTake}
          tip="All messages arrive and timers fire, until a leader stays in office"
        >
          Let time run
        </Move>
      </div>
      <ol className="message-moves" aria-label="Waiting messages">
        {moment.messages.toReversed().map((waiting) => (
          <MessageRow
            key={waiting.number}
            {...{ moment, waiting, onTake }}
            sentIn={sentIn(waiting)}
          />
        ))}
        {moment.messages.length === 0 && (
          <li className="none">None waits. A timeout, a heartbeat or a write sends some.</li>
        )}
      </ol>
    </>
  );
}

interface MoveProps extends Taking {
  /** The step to take on click. Null disables the button. */
  readonly step: LabStep | null;
  readonly tip: string;
  readonly children: ReactNode;
}

function Move({ step, tip, onTake, children }: MoveProps): ReactNode {
  return (
    <button type="button" title={tip} aria-disabled={!step} onClick={() => step && onTake(step)}>
      {children}
    </button>
  );
}

function NodeRow(props: Taking & { moment: LabMoment; node: LabNodeState }): ReactNode {
  const { moment, node, onTake } = props;
  const { id, isRunning, role, currentTerm, timerDueMs } = node;
  const { timer, write, kill, restart } = nodeMoves(moment, node);
  const leads = timer?.type === 'heartbeat';
  const leftMs = Math.round((timerDueMs ?? 0) - moment.nowMs);
  return (
    <li>
      <fieldset aria-label={id}>
        <p data-term={termColour(currentTerm)}>
          <b>{id}</b> {isRunning ? role : 'dead'}
          {isRunning && !leads && <small>times out in {leftMs} ms</small>}
        </p>
        <div className="lab-buttons">
          <Move
            step={timer}
            onTake={onTake}
            tip={
              leads ? `${id} sends AppendEntries to both others` : `${id} starts an election now`
            }
          >
            {leads ? 'Heartbeat' : 'Time out'}
          </Move>
          <Move
            step={write}
            onTake={onTake}
            tip={write ? `A client sends a SET to ${id}` : 'Only a leader takes writes'}
          >
            Write
          </Move>
          <Move step={kill} onTake={onTake} tip={`${id} stops, and keeps only its disk`}>
            Kill
          </Move>
          <Move
            step={restart}
            onTake={onTake}
            tip={`${id} forgets all that is not on its disk, and starts again`}
          >
            Restart
          </Move>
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

function MessageRow({ moment, waiting, sentIn, onTake }: MessageRowProps): ReactNode {
  const { src, dest, body } = waiting;
  const { deliver, oneWay, firstEntry, drop } = messageMoves(moment, waiting);
  const text = labMessageText(body);
  return (
    <li>
      <fieldset aria-label={`${src} to ${dest}: ${text}, from step ${sentIn}`}>
        <p data-term={termColour(body.term)}>
          <b>
            {src} → {dest}
          </b>{' '}
          {text}
        </p>
        <div className="lab-buttons">
          <Move
            step={deliver}
            onTake={onTake}
            tip={deliver ? 'It arrives, and so does any reply' : `${dest} is dead`}
          >
            Deliver
          </Move>
          {oneWay && (
            <Move step={oneWay} onTake={onTake} tip="It arrives, and its reply waits">
              One way
            </Move>
          )}
          {firstEntry && (
            <Move
              step={firstEntry}
              onTake={onTake}
              tip="It arrives with only its first entry, and so does the reply"
            >
              First entry
            </Move>
          )}
          <Move step={drop} onTake={onTake} tip="It is lost">
            Drop
          </Move>
          <small>from step {sentIn}</small>
        </div>
      </fieldset>
    </li>
  );
}
