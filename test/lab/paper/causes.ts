/** Judges the likely cause that a planted mistake gets. */

import { assertPresent } from '../../../src/core/base/index.ts';
import {
  explainTrace,
  type LabFailure,
  type LabTurn,
  labStages,
} from '../../../src/lab/harness/index.ts';
import { CountedNodes, scriptedFailure } from '../harness/counted-nodes.ts';
import { mistakenTurns } from './mistaken-turns.ts';
import type { Edit, Variant } from './rule.ts';
import { starterNode } from './starter-node.ts';

type Verdict = 'right' | 'wrong' | 'none';

/** A cause is right if the mistake took effect in the step, on the node and in the handler that it names. */
function verdictOnCause(
  { records, cause }: Pick<LabFailure, 'records' | 'cause'>,
  mistaken: readonly LabTurn[],
): Verdict {
  if (!cause) return 'none';
  const isNamed = (turn: LabTurn) =>
    turn.input.dest === cause.node &&
    turn.input.body.type === cause.handler &&
    records[cause.step]?.turns.includes(turn);
  return mistaken.some(isNamed) ? 'right' : 'wrong';
}

/** Runs the scripted trials on a mistake in a design. Returns the failure as the lab reports it, or null. */
export async function judgedFailure(
  { name, edits }: Variant,
  design: readonly Edit[],
): Promise<(LabFailure & { readonly verdict: Verdict }) | null> {
  const NodeClass = await starterNode(name, [...edits, ...design]);
  const trace = scriptedFailure(NodeClass, labStages);
  if (!trace) return null;
  const failure = assertPresent(
    new CountedNodes(NodeClass).run(explainTrace(trace)),
    'a class is deterministic',
  );
  const mistaken = await mistakenTurns(failure.records, edits, design);
  return { ...failure, verdict: verdictOnCause(failure, mistaken) };
}

/**
 * The mistakes whose run cannot be told from that of another mistake, which is in the handler that the cause names. Each
 * is listed with that other one.
 */
const lookAlikes: Readonly<Record<string, string>> = {
  'own-vote-not-counted': 'A candidate waits for one vote more than a majority.',
  'only-leader-remembers-clients': 'A node applies every repeat.',
  'refusal-reports-whole-log': 'A leader takes the hint in a refusal for a confirmation.',
};

/** With PreVote, these mistakes show only in messages of the node's own, of which the lab reads no field. */
const hiddenByPreVote = [
  'candidate-never-tries-again',
  'repeated-election-keeps-term',
  'equal-log-refused',
  'later-term-and-longer-log-needed',
];

export function expectedVerdict(mistake: string, design = ''): Verdict {
  if (design === 'PreVote' && hiddenByPreVote.includes(mistake)) return 'none';
  // In this design, one handler both begins an election and counts its votes.
  if (design === 'PreVote in RequestVote' && mistake === 'own-vote-not-counted') return 'right';
  return mistake in lookAlikes ? 'wrong' : 'right';
}
