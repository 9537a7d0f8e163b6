/** The legend for the cluster drawing. Its samples are rendered by the drawing's own components. */

import type { ReactNode } from 'react';
import {
  type Capabilities,
  type Capability,
  inEngineWords,
  isSupported,
} from '../../../../core/control/index.ts';
import { type NodePhase, termColour } from '../../../picture/index.ts';
import { LogCell } from './log-cell.tsx';
import { MessageShape } from './message-mark.tsx';
import { KeyValues } from './node-label.tsx';
import { ClientReply } from './stage-client.tsx';
import { BrokenLink, WallPiece } from './stage-links.tsx';
import { NodeShape } from './stage-node.tsx';
import { TimerArc } from './timer-arc.tsx';

const line = { from: { x: -22, y: 0 }, to: { x: 22, y: 0 } };

function drawing(parts: ReactNode): ReactNode {
  return (
    <svg className="drawing" viewBox="-24 -13 48 26" aria-hidden="true">
      {parts}
    </svg>
  );
}

function node(phase: NodePhase): ReactNode {
  return <NodeShape phase={phase} />;
}

const terms = [1, 2, 3].map((term) => (
  <circle key={term} data-term={termColour(term)} cx={16 * (term - 2)} r={7} fill="var(--fill)" />
));
const stale = { key: 'x', value: '1', isStale: true };

const meanings: readonly (readonly [meaning: string, mark: ReactNode, needs?: Capability])[] = [
  ['each term has a colour', drawing(terms)],
  ['leader', node('leader')],
  ['follower', node('follower')],
  ['candidate', node('candidate')],
  ['dead', node('dead')],
  ['election timer', <TimerArc key="" timer={{ leftMs: 2, timeoutMs: 3 }} />, 'messages'],
  ['heartbeat', <MessageShape key="" kind="heartbeat" />, 'messages'],
  ['AppendEntries', <LogCell key="" term={1} state="plain" />, 'messages'],
  ['RequestVote', <MessageShape key="" kind="vote" />, 'messages'],
  ['ack, or a vote', <MessageShape key="" kind="yes" />, 'messages'],
  ['rejected, or no vote', <MessageShape key="" kind="no" />, 'messages'],
  ['lost message', <MessageShape key="" kind="lost" />, 'messages'],
  ['partition', drawing(<WallPiece line={line} />), 'isolate'],
  ['cut link', drawing(<BrokenLink line={line} kind="cut" isOneWay={false} words="" />), 'cut'],
  [
    'slow or lossy link',
    drawing(<BrokenLink line={line} kind="faulty" isOneWay={false} words="" />),
    'link',
  ],
  [
    'out-of-date value',
    <KeyValues key="" keys={[stale]} moreCount={0} hasMoreLine={false} />,
    'keys',
  ],
  ['reply to the client', <ClientReply key="" state="done" reply="OK" />, 'messages'],
];

const unreachable = ['unreachable', node('unreachable')] as const;

export function StageLegend({ view }: { readonly view: Capabilities }): ReactNode {
  const knowsDeath = isSupported(view, 'kill') || isSupported(view, 'messages');
  const shown = meanings
    .filter(([, , needs]) => !needs || isSupported(view, needs))
    .map((one) => (one[0] === 'dead' && !knowsDeath ? unreachable : one));
  return (
    <ul className="stage-legend" data-term={termColour(1)} aria-label="The marks on the stage">
      {shown.map(([meaning, mark]) => (
        <li key={meaning}>
          <div className="sample">{mark}</div>
          {inEngineWords(view, meaning)}
        </li>
      ))}
    </ul>
  );
}
