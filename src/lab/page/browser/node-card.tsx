/** What one node holds in its memory and on its disk. The difference is what a crash would lose. */

import type { ReactNode } from 'react';
import { useKeys } from '../../../screens/web/page/index.ts';
import type { LabDisk, LabNodeState } from '../../harness/index.ts';

const persistent: readonly (readonly [
  string,
  (state: LabDisk | LabNodeState) => string | number,
])[] = [
  ['currentTerm', ({ currentTerm }) => currentTerm],
  ['votedFor', ({ votedFor }) => votedFor ?? 'none'],
  ['last log index', ({ log }) => log.length],
  ['snapshot up to', ({ snapshot }) => snapshot?.lastIncludedIndex ?? 'none'],
];

export function NodeCard(props: { node: LabNodeState; onClose: () => void }): ReactNode {
  const { node, onClose } = props;
  useKeys((key) => {
    if (key === 'Escape') onClose();
    return false;
  });
  const inMemory = (value: string | number) => <td>{node.isRunning ? value : '–'}</td>;
  return (
    <section className="message-card left node-card" aria-label={`State of ${node.id}`}>
      <table>
        <thead>
          <tr>
            <th scope="col">{node.id}</th>
            <th scope="col">memory</th>
            <th scope="col">disk</th>
          </tr>
        </thead>
        <tbody>
          {persistent.slice(0, node.snapshot ? undefined : -1).map(([name, read]) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              {inMemory(read(node))}
              <td className={read(node) === read(node.disk) ? undefined : 'lost'}>
                {read(node.disk)}
              </td>
            </tr>
          ))}
          {(['commitIndex', 'lastApplied'] as const).map((name) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              {inMemory(node[name])}
              <td />
            </tr>
          ))}
        </tbody>
      </table>
      <button type="button" onClick={onClose}>
        Close
      </button>
    </section>
  );
}
