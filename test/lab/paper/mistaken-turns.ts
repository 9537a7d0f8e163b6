/**
 * Finds where a planted mistake took effect, without the lab's rules. All nodes of a run have the same code, so the
 * node that "has the mistake" is one that did something else than its code without the mistake would have done, from
 * the same state and with the same input.
 */

import { isDeepStrictEqual } from 'node:util';
import { assertPresent } from '../../../src/core/base/index.ts';
import type { LabInput, LabTurn, StepRecord } from '../../../src/lab/harness/index.ts';
import type { Edit } from './rule.ts';
import {
  newState,
  type StarterProgram,
  type StarterState,
  starterProgram,
} from './starter-node.ts';

/** The fields that the node's output shows, and that the plumbing compares by identity. */
const reportedFields = ['log', 'snapshot'];

function copyFor({ Raft }: StarterProgram, { node, log, snapshot }: StarterState): StarterState {
  const { log: entries, snapshot: own, ...others } = node;
  const fields = { ...structuredClone(others), log: [...(entries as unknown[])], snapshot: own };
  return { node: Object.setPrototypeOf(fields, Raft.prototype), log: [...log], snapshot };
}

/** Returns the node's output, or null if it crashes. */
function outputOf(program: StarterProgram, state: StarterState, input: LabInput): string | null {
  try {
    return program.answerOf(state, input);
  } catch {
    return null;
  }
}

/** Returns the turns of a run in which `mistake` changed a node's output or its memory. */
export async function mistakenTurns(
  records: readonly StepRecord[],
  mistake: readonly Edit[],
  design: readonly Edit[],
): Promise<LabTurn[]> {
  const planted = await starterProgram('planted', [...mistake, ...design]);
  const correct = await starterProgram('correct', design);
  const states = new Map<string, StarterState>();
  // A field that only the mistake has counts when it changes something else.
  let fields: string[] = [];
  return records
    .flatMap(({ turns }) => turns)
    .filter(({ input }) => {
      const starts = input.body.type === 'Init';
      if (starts) states.set(input.dest, newState());
      const state = assertPresent(states.get(input.dest), 'Init comes first');
      const twin = starts ? newState() : copyFor(correct, state);
      const [output, right] = [outputOf(planted, state, input), outputOf(correct, twin, input)];
      if (starts) fields = Object.keys(twin.node).filter((name) => !reportedFields.includes(name));
      if (output !== right) return true;
      return (
        output !== null &&
        fields.some((name) => !isDeepStrictEqual(state.node[name], twin.node[name]))
      );
    });
}
