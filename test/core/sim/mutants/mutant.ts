/**
 * Planted bugs: replicas that misbehave on purpose, to prove that the checkers notice. The bugs
 * themselves are in the *-mutants.ts files; mutants.nightly.test.ts runs them.
 */

import type { Message, RaftState } from '../../../../src/core/raft/index.ts';
import {
  type Effects,
  type Input,
  Replica,
  type Request,
} from '../../../../src/core/replica/index.ts';
import { type CreateReplica, createRealReplica } from '../cluster.ts';
import type { FaultKind } from '../settings.ts';
import type { Invariant } from '../violation.ts';

/** A planted bug. It wraps the real Replica, and alters its inputs, its outputs or its state. */
export interface Mutant {
  /** What the node does wrong. It completes the phrase "a node that ...". */
  readonly name: string;
  readonly createReplica: CreateReplica;
  /** The first invariant that the mutant violates must be one of these. */
  readonly invariants: readonly Invariant[];
  /** The faults to run it with, if the usual mix would expose the bug too rarely. */
  readonly faultKinds?: readonly FaultKind[];
  /**
   * The seed at which the search starts, if the earlier seeds are slow and do not expose the bug.
   */
  readonly firstSeed?: number;
}

/** A Replica with hooks that mutants override. By default the hooks change nothing. */
export class HookedReplica extends Replica {
  override handle(input: Input): void {
    if (input.type === 'message') this.handleMessage(input.message);
    else if (input.type === 'request') this.handleRequest(input.request);
    else super.handle(input);
  }

  /**
   * Always true, because a mutant may add messages or writes inside `takeEffects` that the real Replica does not know
   * of.
   */
  override get hasEffects(): boolean {
    return true;
  }

  override takeEffects(): Effects {
    const effects = super.takeEffects();
    return { ...effects, messages: effects.messages.flatMap((message) => this.sent(message)) };
  }

  protected handleMessage(message: Message): void {
    super.handle({ type: 'message', message });
  }

  protected handleRequest(request: Request): void {
    super.handle({ type: 'request', request });
  }

  protected sent(message: Message): Message[] {
    return [message];
  }

  /** The state of Raft, for mutants to modify. */
  protected get state(): RaftState {
    return this.raftState as RaftState;
  }
}

export function plant(name: string, kind: typeof Replica, ...invariants: Invariant[]): Mutant {
  const createReplica: CreateReplica = (...start) => new kind(...start);
  return { name, createReplica, invariants };
}

/** Restricts a mutant to the faults that reveal it. */
export function under(faultKinds: readonly FaultKind[], mutant: Mutant): Mutant {
  return { ...mutant, faultKinds };
}

/** Starts the search for a rare bug at a seed that exposes it quickly. */
export function startingAt(firstSeed: number, mutant: Mutant): Mutant {
  return { ...mutant, firstSeed };
}

/** Creates a mutant that starts and restarts with modified options or state. */
export function plantAtStart(
  name: string,
  tamper: (...start: Parameters<CreateReplica>) => Parameters<CreateReplica>,
  ...invariants: Invariant[]
): Mutant {
  const createReplica: CreateReplica = (...start) => createRealReplica(...tamper(...start));
  return { name, createReplica, invariants };
}
