/** Checks liveness in a fault-free period (a "calm"): a leader must emerge and, if required, serve client requests. */

import { joinNames } from '../../../core/base/index.ts';
import type { LabCommand, LabEntry } from '../cluster/protocol.ts';
import type { LabCall, LabMoment, LabNodeState } from '../cluster/state.ts';
import type { CalmStep, RequestStep, RetryStep } from '../cluster/steps.ts';
import { firstCopyIndex, labCommandText } from './entries.ts';

/** The key that the liveness check writes. Nothing else uses it, so overwriting it cannot hide a lost write. */
const calmKey = 'calm';
/** The liveness check resends a client request that has not succeeded after this long. */
const retryMs = 500;

/** The running leader of the highest term. */
export function labLeaderOf({ nodes }: LabMoment): LabNodeState | null {
  const leaders = nodes.filter(({ role }) => role === 'leader');
  return leaders.sort((a, b) => b.currentTerm - a.currentTerm)[0] ?? null;
}

export function longestTimeoutMs({ nodes }: LabMoment): number {
  return Math.max(0, ...nodes.map(({ electionTimerMs }) => electionTimerMs ?? 0));
}

export function readsKeys(goal: CalmStep['goal']): boolean {
  return goal === 'read' || goal === 'retry';
}

/**
 * Returns the index up to which an idle cluster must apply the leader's log. An entry of an earlier term may have to wait
 * for a new write (Raft paper 5.4.2), and a node need not count a no-op as applied.
 */
function catchUpIndex({ log, commitIndex, currentTerm }: LabNodeState): number {
  const isDue = ({ term, command }: LabEntry, at: number) =>
    command !== null && (at < commitIndex || term === currentTerm);
  return 1 + log.findLastIndex(isDue);
}

export function retryStepOf(node: string, command: LabCommand): RetryStep {
  return {
    type: 'retry',
    node,
    key: command.key,
    ...(command.op === 'set' && { value: command.value }),
  };
}

/** Picks what to repeat: the oldest acknowledged SET, the latest SET that was not, and the latest GET. */
function commandsToRepeat(calls: readonly LabCall[]): LabCommand[] {
  const writes = calls.filter(({ command }) => command.op === 'set');
  return [
    writes.find(({ reply }) => reply?.ok),
    writes.findLast(({ reply }) => !reply?.ok),
    calls.findLast(({ command, isRetry }) => command.op === 'get' && !isRetry),
  ].flatMap((call) => call?.command ?? []);
}

type Wanted =
  | { readonly type: 'set' | 'get'; readonly key: string }
  | { readonly type: 'retry'; readonly command: LabCommand };

export class CalmGoal {
  readonly #goal: CalmStep['goal'];
  readonly #timeouts: number;
  readonly #catchesUp: boolean;
  /** The client requests that must still succeed for the liveness check to pass, in sending order. */
  readonly #requests: Wanted[] = [];
  #asked: { readonly client: string | null; readonly term: number; readonly atMs: number } | null =
    null;
  #mustApply = 0;
  /** The term in which the write was acknowledged, or null while it is outstanding. */
  #writtenInTerm: number | null = null;
  #office: { readonly term: number; readonly sinceMs: number } | null = null;
  #hadLeader = false;

  constructor({ goal, timeouts = 1, catchesUp = false }: CalmStep, { calls }: LabMoment) {
    this.#goal = goal;
    this.#timeouts = timeouts;
    this.#catchesUp = catchesUp;
    if (goal !== 'leader') this.#requests.push({ type: 'set', key: calmKey });
    for (const command of goal === 'retry' ? commandsToRepeat(calls) : [])
      this.#requests.push({ type: 'retry', command });
    const keys = readsKeys(goal)
      ? new Set([...calls.map(({ command }) => command.key), calmKey])
      : [];
    for (const key of keys) this.#requests.push({ type: 'get', key });
  }

  /** Whether the cluster has made the progress that the liveness check requires. Stateful: call after every step. */
  isReached(moment: LabMoment): boolean {
    const leader = labLeaderOf(moment);
    this.#hadLeader ||= leader !== null;
    if (this.#goal === 'leader') {
      if (!this.#catchesUp) return this.#staysInOffice(leader, moment);
      if (!leader) return false;
      this.#mustApply = catchUpIndex(leader);
    }
    this.#takeReply(moment);
    return this.#requests.length === 0 && this.#behind(moment).length === 0;
  }

  /** Returns the SET or GET that the liveness check should send to the leader now, or null. */
  request(moment: LabMoment): RequestStep | RetryStep | null {
    const leader = labLeaderOf(moment);
    // A new leader commits nothing until it has an entry of its own term (Raft paper 5.4.2), so it needs a new write.
    if (leader && leader.currentTerm > (this.#writtenInTerm ?? leader.currentTerm)) {
      this.#requests.unshift({ type: 'set', key: calmKey });
      this.#writtenInTerm = null;
    }
    const [next] = this.#requests;
    if (!leader || !next) return null;
    const { nowMs, calls } = moment;
    if (this.#asked?.term === leader.currentTerm && nowMs < this.#asked.atMs + retryMs) return null;
    this.#asked = { client: null, term: leader.currentTerm, atMs: nowMs };
    if (next.type === 'retry') return retryStepOf(leader.id, next.command);
    const request = { node: leader.id, key: next.key };
    return next.type === 'set'
      ? { type: 'set', ...request, value: `${calls.length + 1}` }
      : { type: 'get', ...request };
  }

  /** Says why the liveness check has not passed, such as "no leader was elected", for the failure message. */
  missing(moment: LabMoment): string {
    const { nodes } = moment;
    const term = Math.max(...nodes.map(({ currentTerm }) => currentTerm));
    if (longestTimeoutMs(moment) === 0) return 'no node has set its election timer';
    if (!this.#hadLeader) return `no leader was elected, and the term has reached ${term}`;
    if ((this.#goal === 'leader' && !this.#catchesUp) || !labLeaderOf(moment)) {
      return `no leader stayed in office with all nodes following it, and the term has reached ${term}`;
    }
    const call = this.#call(moment);
    if (call?.isRetry)
      return `the leader ${call.node} did not answer the repeated ${labCommandText(call.command)} with ok`;
    if (call) return `the leader ${call.node} answered no ${call.command.op.toUpperCase()} with ok`;
    return `${joinNames(this.#behind(moment))} did not apply the log up to index ${this.#mustApply}`;
  }

  #staysInOffice(leader: LabNodeState | null, moment: LabMoment): boolean {
    const follows = ({ isRunning, role, currentTerm }: LabNodeState) =>
      !isRunning || (role !== 'candidate' && currentTerm === leader?.currentTerm);
    if (!leader || !moment.nodes.every(follows)) {
      this.#office = null;
      return false;
    }
    if (this.#office?.term !== leader.currentTerm) {
      this.#office = { term: leader.currentTerm, sinceMs: moment.nowMs };
    }
    return moment.nowMs - this.#office.sinceMs > this.#timeouts * longestTimeoutMs(moment);
  }

  #takeReply(moment: LabMoment): void {
    if (this.#asked?.client === null) {
      this.#asked = { ...this.#asked, client: moment.calls.at(-1)?.command.client ?? '' };
    }
    const call = this.#call(moment);
    if (!call?.reply?.ok) return;
    if (this.#requests.shift()?.type === 'set') {
      this.#writtenInTerm = this.#asked?.term ?? null;
      const log = moment.nodes.find(({ id }) => id === call.node)?.log ?? [];
      this.#mustApply = firstCopyIndex(log, call.command.client);
    }
    this.#asked = null;
  }

  #call({ calls }: LabMoment): LabCall | undefined {
    return calls.findLast(({ command }) => command.client === this.#asked?.client);
  }

  #behind({ nodes }: LabMoment): string[] {
    return nodes
      .filter((node) => node.isRunning && node.lastApplied < this.#mustApply)
      .map(({ id }) => id);
  }
}
