import {
  type LabNodeClass,
  type LabStep,
  nodesOfClass,
  PaperRaft,
  replayTrace,
} from '../../../src/lab/harness/index.js';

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
