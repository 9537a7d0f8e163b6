/**
 * Checks a node's handling of one input against a rule in the Raft paper's Figure 2.
 *
 * Raft can be written correctly in many ways. The lab therefore uses the rules in Figure 2 of the Raft paper only to
 * steer its search for bugs, to explain failures and to give warnings.
 */

import type { Envelope, InputBody } from '../../cluster/protocol.ts';
import type { LabNodeState, LabTurn } from '../../cluster/state.ts';
import type { HarmLink } from './harm-links.ts';
import type { RunMemory } from './run-memory.ts';

/** A turn, and what its node did wrong in it, as a phrase to follow the node's name. */
export interface Slip {
  readonly turn: LabTurn;
  readonly violation: string;
}

/** The turn that is to blame, with another phrase if that of the rule's check does not fit it. */
export type Trace = Pick<Slip, 'turn'> & Partial<Slip>;

export interface PaperRule {
  /** The rule, followed by its section of the paper. */
  readonly rule: `${string} §${string}`;
  /** A departure is blamed for a harm only if one of these links holds. */
  readonly leadsTo: readonly HarmLink[];
  /** Marks a rule that a correct node may seem to break, such as by putting work off. It causes no warning. */
  readonly needsHarm?: true;
  /** Marks a rule on what a message says. A node that gets such a message is not blamed for what it then does. */
  readonly misleads?: true;
  /** Finds the turn that is to blame, if the mistake only shows in this one. */
  readonly tracesTo?: (turn: LabTurn, memory: RunMemory) => Trace | undefined | false;
  /** Returns how a node broke the Raft rule, as a phrase to follow the node's name. Falsy if it kept the rule. */
  readonly check: (turn: LabTurn, memory: RunMemory) => string | null | false;
}

type BodyOf<Type> = Extract<InputBody, { readonly type: Type }>;

/** Wraps `check` so that it only runs for inputs of the given type, and not for a PreVote. */
export function onInput<Type extends InputBody['type']>(
  type: Type,
  check: (body: BodyOf<Type>, turn: LabTurn, memory: RunMemory) => string | null | false,
): PaperRule['check'] {
  return (turn, memory) =>
    memory.inputType === type && check(turn.input.body as BodyOf<Type>, turn, memory);
}

/** A cause that counts votes or copies ends with this, because the runs of one check have different sizes. */
export function majorityText({ nodes, majority }: RunMemory): string {
  return `a majority of ${nodes === 1 ? 'one node' : `the ${nodes} nodes`} is ${majority}`;
}

/** Returns the term at `index`: 0 for index 0, and null beyond the end of the log. */
export function termInLog({ log }: LabNodeState, index: number): number | null {
  return index === 0 ? 0 : (log[index - 1]?.term ?? null);
}

export function sentOfType<Type extends InputBody['type']>({ sent }: LabTurn, type: Type) {
  return sent.filter(({ body }) => body.type === type) as Envelope<BodyOf<Type>>[];
}

/** Whether the node left its election timer running. A node that ignores its next timeout instead is as good. */
export function keepsTimer(turn: LabTurn, memory: RunMemory): boolean {
  const { timerDueMs, electionTimerMs, role } = turn.after;
  if (role === 'leader' || timerDueMs === turn.atMs + (electionTimerMs ?? 0)) return false;
  return !!memory.nextTurn(turn, 'ElectionTimeout', 'Init')?.sent.length;
}

export function grantsVote({ sent }: LabTurn): boolean {
  return sent.some(({ body }) => body.type === 'RequestVoteReply' && body.voteGranted);
}

export function acceptsEntries({ sent }: LabTurn): boolean {
  return sent.some(({ body }) => body.type === 'AppendEntriesReply' && body.success);
}
