/** Checks a node's handling of one input against a rule in the Raft paper's Figure 2. A correct node always passes. */

import type { InputBody } from '../../cluster/protocol.js';
import type { LabNodeState, LabTurn } from '../../cluster/state.js';
import type { RunMemory } from './run-memory.js';

export interface PaperRule {
  readonly rule: string;
  readonly section: string;
  /** Marks a liveness rule, which is never offered as the cause of a safety violation. */
  readonly isForProgress?: true;
  /** Returns how a node broke the Raft rule, as a phrase to follow the node's name. Falsy if it kept the rule. */
  readonly check: (turn: LabTurn, memory: RunMemory) => string | null | false;
}

type BodyOf<Type> = Extract<InputBody, { readonly type: Type }>;

/** Wraps `check` so that it only runs for inputs of the given type. */
export function onInput<Type extends InputBody['type']>(
  type: Type,
  check: (body: BodyOf<Type>, turn: LabTurn, memory: RunMemory) => string | null | false,
): PaperRule['check'] {
  return (turn, memory) =>
    turn.input.body.type === type && check(turn.input.body as BodyOf<Type>, turn, memory);
}

/** Returns the term at `index`: 0 for index 0, and null beyond the end of the log. */
export function termInLog({ log }: LabNodeState, index: number): number | null {
  return index === 0 ? 0 : (log[index - 1]?.term ?? null);
}

/** Returns the messages of one type that a node sent to its peers, each with its receiver. */
export function sentBodies<Type extends InputBody['type']>({ sent }: LabTurn, type: Type) {
  return sent
    .filter(({ body }) => body.type === type)
    .map(({ dest, body }) => ({ ...(body as BodyOf<Type>), dest }));
}

export function grantsVote({ sent }: LabTurn): boolean {
  return sent.some(({ body }) => body.type === 'RequestVoteReply' && body.voteGranted);
}

export function acceptsEntries({ sent }: LabTurn): boolean {
  return sent.some(({ body }) => body.type === 'AppendEntriesReply' && body.success);
}
