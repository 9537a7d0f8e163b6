/**
 * Runs `leto-cluster/raft` as a lab node on stdin and stdout. Usage: `run-own-raft.ts [prevote]
 * [checkquorum] [readindex]`.
 */

import { createInterface } from 'node:readline';
import { assertPresent } from '../../../src/core/base/index.ts';
import type { LabInput } from '../../../src/lab/harness/index.ts';
import { OwnRaftNode } from './own-raft-node.ts';

const options = {
  preVote: process.argv.includes('prevote'),
  checkQuorum: process.argv.includes('checkquorum'),
  readIndex: process.argv.includes('readindex'),
};
let node: OwnRaftNode | undefined;

createInterface({ input: process.stdin }).on('line', (line) => {
  const input = JSON.parse(line) as LabInput;
  if (input.body.type === 'Init') node = new OwnRaftNode(input.body, input, options);
  const lines = assertPresent(node, 'Init comes first').answer(input);
  process.stdout.write(lines.map((sent) => `${JSON.stringify(sent)}\n`).join(''));
});
