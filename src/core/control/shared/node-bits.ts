/** Encodes a set of the nodes n1 to n9 as a bit mask, so that it fits in one number in shared memory. */

import { type NodeId, nodeId } from '../../raft/index.ts';

const codeOfOne = '1'.charCodeAt(0);

export function nodeBits(ids: readonly NodeId[]): number {
  let bits = 0;
  for (const id of ids) bits |= 1 << (id.charCodeAt(1) - codeOfOne);
  return bits;
}

export function nodesOfBits(bits: number): NodeId[] {
  const ids: NodeId[] = [];
  for (let at = 0; bits >> at > 0; at += 1)
    if ((bits >> at) % 2 === 1) ids.push(nodeId(`n${at + 1}`));
  return ids;
}
