/**
 * Runs a planted bug or a correct variant as a lab node on stdin and stdout. Usage:
 * `run-planted-node.ts <name>`.
 */

import { createInterface } from 'node:readline';
import { assertPresent } from '../../../src/core/base/index.ts';
import type { LabInput } from '../../../src/lab/harness/index.ts';
import { correctVariants } from './correct-variants.ts';
import { CountedNodes } from './counted-nodes.ts';
import { plantedBugs } from './planted-bugs.ts';

const [name = ''] = process.argv.slice(2);
const groups = [...Object.values(plantedBugs), ...Object.values(correctVariants)];
const NodeClass = groups.find((group) => name in group)?.[name];
const nodes = new CountedNodes(assertPresent(NodeClass, `no node is called "${name}"`));

createInterface({ input: process.stdin }).on('line', (line) => {
  const input = JSON.parse(line) as LabInput;
  const answer = nodes.answer(input);
  if ('fault' in answer) throw new Error(answer.stderr);
  const lines = [...answer.messages, { src: input.dest, dest: 'lab', body: answer.done }];
  process.stdout.write(lines.map((sent) => `${JSON.stringify(sent)}\n`).join(''));
});
