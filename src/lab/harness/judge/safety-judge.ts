/** Checks the safety properties of the paper's Figure 3 against the nodes' reported state and client replies. */

import type { LabEntry } from '../cluster/protocol.ts';
import type { LabMoment, LabNodeState, LabTurn } from '../cluster/state.ts';
import {
  firstCopyIndex,
  isSameCommand,
  isSameLabEntry,
  labCommandText,
  sharedLength,
} from './entries.ts';
import type { HarmSeen } from './harm.ts';
import { judgeSnapshot } from './snapshot-judge.ts';

/** An entry that a node has committed, applied or acknowledged. */
interface Decision {
  readonly index: number;
  readonly entry: LabEntry;
  readonly by: string;
  readonly inTerm: number;
  isAcknowledged: boolean;
}

function decisionText({ index, entry, by, isAcknowledged }: Decision): string {
  const what = `${labCommandText(entry.command)} (index ${index}, term ${entry.term})`;
  return `${what}, which ${by} had ${isAcknowledged ? 'acknowledged to its client' : 'committed'}`;
}

function holds(node: LabNodeState, { index, entry }: Decision): boolean {
  return isSameLabEntry(node.log[index - 1], entry);
}

export function hasChanged({ before, after, input, sent }: LabTurn): boolean {
  return (
    before.log !== after.log ||
    before.snapshot !== after.snapshot ||
    before.role !== after.role ||
    before.currentTerm !== after.currentTerm ||
    before.votedFor !== after.votedFor ||
    before.commitIndex !== after.commitIndex ||
    before.lastApplied !== after.lastApplied ||
    input.body.type === 'Init' ||
    sent.some(({ body }) => body.type === 'ClientReply')
  );
}

/** Returns the clients that a node has just sent a success reply. */
export function servedClients({ sent }: LabTurn): string[] {
  return sent.flatMap(({ dest, body }) => (body.type === 'ClientReply' && body.ok ? dest : []));
}

export class SafetyJudge {
  readonly #leaders = new Map<number, string>();
  readonly #decisions = new Map<number, Decision>();
  /** For each client, the first decision that has its command. */
  readonly #firstCopies = new Map<string | undefined, Decision>();
  /** Caches each node's last seen log, and how many of its leading entries match those known to be committed. */
  readonly #sound = new Map<string, { log: readonly LabEntry[]; length: number }>();

  /** Returns the violations after one step. A violation is reported again for as long as it persists. */
  judge(turns: readonly LabTurn[], moment: LabMoment): HarmSeen[] {
    // Skip the checks if nodes handled inputs but nothing changed. A kill involves no input but may lose unpersisted
    // state, so it is always checked.
    if (turns.length > 0 && !turns.some(hasChanged)) return [];
    const findings = turns.flatMap((turn) => [
      ...this.#secondLeader(turn.after),
      ...this.#otherDecisions(turn),
      ...judgeSnapshot(turn, this.#decisions.size),
      ...this.#takenBack(turn),
      ...unloggedWrites(turn, moment),
    ]);
    const soundLengths = (nodes: readonly LabNodeState[]) => nodes.map((n) => this.#soundLength(n));
    const leaders = moment.nodes.filter(({ role }) => role === 'leader');
    const safeTo = Math.min(Math.max(...soundLengths(moment.nodes)), ...soundLengths(leaders));
    for (const decision of this.#decisions.values()) {
      if (decision.index > safeTo) findings.push(...lossOf(decision, moment));
    }
    return findings;
  }

  /** Counts a log's leading entries that match those known to be committed. Checks skip them, for speed. */
  #soundLength({ id, log }: LabNodeState): number {
    const known = this.#sound.get(id) ?? { log, length: 0 };
    let length = known.log === log ? known.length : 0;
    while (length < known.length && log[length] === known.log[length]) length += 1;
    while (log[length] && isSameLabEntry(log[length], this.#decisions.get(length + 1)?.entry)) {
      length += 1;
    }
    this.#sound.set(id, { log, length });
    return length;
  }

  #secondLeader({ id, role, currentTerm }: LabNodeState): HarmSeen[] {
    if (role !== 'leader') return [];
    const first = this.#leaders.get(currentTerm) ?? id;
    this.#leaders.set(currentTerm, first);
    if (first === id) return [];
    const text = `${first} and ${id} both became leader of term ${currentTerm}.`;
    return [{ guarantee: 'election-safety', text, losesWrite: false }];
  }

  #otherDecisions(turn: LabTurn): HarmSeen[] {
    const { after } = turn;
    const decidedTo = Math.min(Math.max(after.commitIndex, after.lastApplied), after.log.length);
    const findings: HarmSeen[] = [];
    for (let index = this.#soundLength(after) + 1; index <= decidedTo; index += 1)
      findings.push(...this.#decide(turn, index));
    // An acknowledgement vouches for one copy of its command. A later copy, or a stale one in a follower, may be lost.
    for (const client of servedClients(turn)) {
      const index = this.#firstCopies.has(client) ? 0 : firstCopyIndex(after.log, client);
      if (index > decidedTo && after.log[index - 1]?.command?.op === 'set')
        findings.push(...this.#decide(turn, index));
      const decision = this.#firstCopies.get(client);
      if (decision?.entry.command?.op === 'set') decision.isAcknowledged = true;
    }
    return findings;
  }

  /** Notes that the node has committed, applied or acknowledged its entry at `index`. */
  #decide({ before, after }: LabTurn, index: number): HarmSeen[] {
    const entry = after.log[index - 1] as LabEntry;
    const made = { index, entry, by: after.id, inTerm: after.currentTerm, isAcknowledged: false };
    const first = this.#decisions.get(index) ?? made;
    if (!isSameLabEntry(first.entry, entry))
      return [disagreement(first, made, actionAt(index, before, after))];
    this.#decisions.set(index, first);
    const client = entry.command?.client;
    if (!this.#firstCopies.has(client)) this.#firstCopies.set(client, first);
    return [];
  }

  /** Detects a node that removed a committed entry. Other nodes may still have it, so no write is lost yet. */
  #takenBack({ before, after, fault }: LabTurn): HarmSeen[] {
    if (fault) return [];
    const at = sharedLength(before.log, after.log);
    const entry = before.log[at];
    if (!entry || at >= before.commitIndex) return [];
    const text = `${after.id} removed ${labCommandText(entry.command)} from index ${at + 1} of its log, after it had committed it.`;
    return [{ guarantee: 'durability', text, losesWrite: false }];
  }
}

/** Detects writes that were acknowledged but are in no node's log, which comparing log entries cannot reveal. */
function unloggedWrites(turn: LabTurn, { nodes, calls }: LabMoment): HarmSeen[] {
  const { after } = turn;
  return servedClients(turn).flatMap((dest): HarmSeen[] => {
    const command = calls.find((call) => call.command.client === dest)?.command;
    const isLogged = ({ log }: LabNodeState) => log.some((entry) => entry.command?.client === dest);
    if (command?.op !== 'set' || isLogged(after) || nodes.some(isLogged)) return [];
    const text = `${after.id} acknowledged ${labCommandText(command)} to its client, but no log has it.`;
    return [{ guarantee: 'durability', text, losesWrite: true }];
  });
}

/** Returns the verb for what a node just did with the entry at `index`, for the failure message. */
function actionAt(index: number, before: LabNodeState, after: LabNodeState) {
  if (index > before.lastApplied && index <= after.lastApplied) return 'applied';
  if (index > after.commitIndex) return 'acknowledged';
  return index > before.commitIndex ? 'committed' : 'stored';
}

function disagreement(
  first: Decision,
  other: Decision,
  action: ReturnType<typeof actionAt>,
): HarmSeen {
  const differs = !isSameCommand(first.entry.command, other.entry.command);
  const what = `${labCommandText(other.entry.command)} (term ${other.entry.term})`;
  return {
    guarantee: action === 'applied' && differs ? 'state-machine-safety' : 'durability',
    text: `${other.by} ${action} ${what} in place of ${decisionText(first)}.`,
    losesWrite: first.isAcknowledged && differs,
  };
}

function lossOf(decision: Decision, { nodes }: LabMoment): HarmSeen[] {
  const losesWrite = decision.isAcknowledged;
  if (!nodes.some((node) => holds(node, decision))) {
    return [{ guarantee: 'durability', text: `No log has ${decisionText(decision)}.`, losesWrite }];
  }
  const leader = nodes.find(
    (node) =>
      node.role === 'leader' && node.currentTerm >= decision.inTerm && !holds(node, decision),
  );
  if (!leader) return [];
  const text = `${leader.id} leads term ${leader.currentTerm} without ${decisionText(decision)}.`;
  return [{ guarantee: 'leader-completeness', text, losesWrite }];
}
