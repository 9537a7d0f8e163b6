/** A rule of Figure 2, as a check of one turn. A check states only what every correct node must do. */

import type { InputBody } from '../../cluster/protocol.js';
import type { LabNodeState, LabTurn } from '../../cluster/state.js';
import type { RunMemory } from './run-memory.js';

export interface PaperRule {
  readonly rule: string;
  readonly section: string;
  /** To break it only stalls a cluster, so it explains no other harm. */
  readonly isForProgress?: true;
  /** Returns what the node did against the rule, as a sentence without its subject. */
  readonly check: (turn: LabTurn, memory: RunMemory) => string | null | false;
}

type BodyOf<Type> = Extract<InputBody, { readonly type: Type }>;

/** Returns a check that looks only at turns with this input. */
export function onInput<Type extends InputBody['type']>(
  type: Type,
  check: (body: BodyOf<Type>, turn: LabTurn, memory: RunMemory) => string | null | false,
): PaperRule['check'] {
  return (turn, memory) =>
    turn.input.body.type === type && check(turn.input.body as BodyOf<Type>, turn, memory);
}

/** Index 0 has term 0. Null is beyond the end. */
export function termInLog({ log }: LabNodeState, index: number): number | null {
  return index === 0 ? 0 : (log[index - 1]?.term ?? null);
}

export function grantsVote({ sent }: LabTurn): boolean {
  return sent.some(({ body }) => body.type === 'RequestVoteReply' && body.voteGranted);
}

export function acceptsEntries({ sent }: LabTurn): boolean {
  return sent.some(({ body }) => body.type === 'AppendEntriesReply' && body.success);
}
