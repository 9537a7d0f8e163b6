import {
  type LabNodeClass,
  type LabStep,
  nodesOfClass,
  PaperRaft,
  replayTrace,
} from '../../../src/lab/harness/index.ts';

export const timeoutAt = (node: string): LabStep => ({ type: 'timeout', node });
export const setAt = (node: string, value: string): LabStep => ({
  type: 'set',
  node,
  key: 'x',
  value,
});

const exchange =
  (message: 'RequestVote' | 'AppendEntries') =>
  (from: string, to: string, more = {}): LabStep => ({
    type: 'deliver',
    from,
    to,
    message,
    position: -1,
    withReply: true,
    ...more,
  });
export const askVote = exchange('RequestVote');
export const sendAppend = exchange('AppendEntries');

export const electWith = (node: string, voter: string) => [timeoutAt(node), askVote(node, voter)];

export function runSteps(
  steps: readonly LabStep[],
  NodeClass: LabNodeClass = PaperRaft,
  nodes = 3,
) {
  return nodesOfClass(NodeClass)(replayTrace({ nodes, seed: 1, steps }));
}

export const heartbeatAt = (node: string): LabStep => ({ type: 'heartbeat', node });
export const snapshotAt = (node: string): LabStep => ({ type: 'snapshot', node });
export const getAt = (node: string): LabStep => ({ type: 'get', node, key: 'x' });
export const kill = (node: string): LabStep => ({ type: 'kill', node });
export const restart = (node: string): LabStep => ({ type: 'restart', node });

/** Delivers the newest message of a type, and leaves its reply in flight. */
export const deliver = (from: string, to: string, message: string, more = {}): LabStep => ({
  type: 'deliver',
  ...{ from, to, message, position: -1 },
  ...more,
});

/** n1 leads term 1. n3 has heard nothing. */
export const elected = electWith('n1', 'n2');
/** n1 has also acknowledged SET x 1. n2 has the entry, but does not know that it is committed. */
export const written = [...elected, setAt('n1', '1'), sendAppend('n1', 'n2')];
/** n1 has also replaced that entry with a snapshot, which is on its way to n3. */
export const compacted = [...written, snapshotAt('n1'), heartbeatAt('n1')];
/** n2 leads term 2 with the vote of n3, while n1 still believes that it leads. */
export const replaced = [...elected, ...electWith('n2', 'n3')];
