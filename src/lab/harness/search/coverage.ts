/**
 * Steers runs towards what they have not reached. It sorts each possible step into a class, by the state of the node
 * and how the input relates to it, and counts how often each class was tried. It knows no rule of Raft and no bug.
 */

import { type Prng, unreachable } from '../../../core/base/index.ts';
import { type InputBody, isPaperBody, type LabTask } from '../cluster/protocol.ts';
import { bringsSnapshot, snapshotIn } from '../cluster/snapshots.ts';
import type { LabNodeState, LabTurn } from '../cluster/state.ts';
import type { Explorer } from './explorer.ts';

/** How many of the messages that wait for a node are considered at a time. */
const sampleMax = 12;

type Choice = readonly [kind: string, take: () => LabTask<unknown>];

function stateClass({ role, currentTerm, votedFor, log, commitIndex }: LabNodeState): string {
  return `${role} ${votedFor === null} ${log.at(-1)?.term === currentTerm} ${commitIndex < log.length}`;
}

function relations(body: InputBody, { log, commitIndex }: LabNodeState): unknown[] {
  const place = (index: number) => Math.sign(index - log.length) + Math.sign(index - commitIndex);
  const snapshot = bringsSnapshot(body) && snapshotIn(body);
  if (snapshot) {
    const { lastIncludedIndex: index, lastIncludedTerm } = snapshot;
    return [place(index), log[index - 1]?.term === lastIncludedTerm];
  }
  if (!isPaperBody(body)) return Object.values(body).filter((value) => typeof value === 'boolean');
  switch (body.type) {
    case 'RequestVote':
      return [
        Math.sign(body.lastLogTerm - (log.at(-1)?.term ?? 0)),
        Math.sign(body.lastLogIndex - log.length),
      ];
    case 'AppendEntries': {
      const { prevLogIndex, prevLogTerm, entries, leaderCommit } = body;
      const matches = (log[prevLogIndex - 1]?.term ?? 0) === prevLogTerm;
      const conflicts = entries.some(
        ({ term }, at) => (log[prevLogIndex + at]?.term ?? term) !== term,
      );
      return [matches, conflicts, place(prevLogIndex + entries.length), leaderCommit > commitIndex];
    }
    case 'AppendEntriesReply':
      return [body.success && place(body.matchIndex ?? 0)];
    case 'RequestVoteReply':
      return [body.voteGranted];
    default:
      return unreachable(body);
  }
}

function inputClass(body: InputBody, node: LabNodeState): string {
  const age = 'term' in body && Math.sign(Number(body.term) - node.currentTerm);
  return `${body.type} ${age} ${relations(body, node)}`;
}

function changeClass({ input, before, after }: LabTurn): string {
  const fields = ['role', 'currentTerm', 'votedFor', 'log', 'commitIndex'] as const;
  return `${input.body.type} ${fields.filter((field) => before[field] !== after[field])}`;
}

function choicesAfter(turn: LabTurn, explorer: Explorer, prng: Prng): Choice[] {
  const { id: node } = turn.after;
  const { restarts, writes, reads, snapshots } = explorer.powers;
  const waiting = explorer.moment.messages.filter(({ dest }) => dest === node);
  const choices = prng
    .shuffle(waiting)
    .slice(0, sampleMax)
    .map(
      (message): Choice => [inputClass(message.body, turn.after), () => explorer.exchange(message)],
    );
  const change = changeClass(turn);
  choices.push(['timer', () => explorer.fireTimer(node)]);
  if (restarts) choices.push([`restart ${change}`, () => explorer.take({ type: 'restart', node })]);
  if (writes) choices.push(['set', () => explorer.write(node, 'x')]);
  if (reads) choices.push([`get ${change}`, () => explorer.take({ type: 'get', node, key: 'x' })]);
  if (snapshots) choices.push([`snapshot ${change}`, () => explorer.takeSnapshots([node])]);
  return choices;
}

export class Coverage {
  readonly #tries = new Map<string, number>();

  /** May give the node of `turn` the input that has been tried least in its state: the rarer, the likelier. */
  *interrupt(turn: LabTurn, explorer: Explorer, prng: Prng, eagerness: number): LabTask<void> {
    this.#count(`${stateClass(turn.before)} ${inputClass(turn.input.body, turn.before)}`);
    if (!prng.chance(eagerness)) return;
    const state = stateClass(turn.after);
    const rarest = choicesAfter(turn, explorer, prng)
      .map(([kind, take]) => ({ key: `${state} ${kind}`, take }))
      .reduce((a, b) => (this.#triesOf(b.key) < this.#triesOf(a.key) ? b : a));
    if (!prng.chance(1 / (1 + this.#triesOf(rarest.key)))) return;
    this.#count(rarest.key);
    yield* rarest.take();
  }

  #triesOf(key: string): number {
    return this.#tries.get(key) ?? 0;
  }

  #count(key: string): void {
    this.#tries.set(key, this.#triesOf(key) + 1);
  }
}
