/** Tracks the lab's client requests and their replies for display. */

import { shortened, withVisibleControls } from '../../../core/base/index.ts';
import type { RequestNote, RequestSample } from '../../../core/control/index.ts';
import type { ClientReplyBody, LabCommand } from '../cluster/protocol.ts';
import type { LabTurn } from '../cluster/state.ts';
import { labCommandText } from '../judge/entries.ts';

/** The maximum number of unanswered requests to track. Beyond it, the oldest is dropped. */
const openMax = 1000;
/** How many answered requests, and how many pending ones, are shown per node. */
const notesMax = 4;
const replyCharsMax = 40;

interface Asked {
  readonly node: string;
  readonly note: RequestNote;
}

export function shownCommand(command: LabCommand | null): string {
  return withVisibleControls(labCommandText(command));
}

export function shownLabText(text: string, charsMax: number): string {
  return withVisibleControls(shortened(text, charsMax));
}

export class ClientNotes {
  /** Unanswered requests by client id. A request stays here when its node dies, because any node may answer it. */
  readonly #open = new Map<string, Asked>();
  readonly #answered = new Map<string, readonly RequestNote[]>();
  readonly #changed = new Set<string>();
  #order = 0;

  see(turn: LabTurn): void {
    const { dest, body } = turn.input;
    if (body.type === 'ClientRequest') this.#ask(dest, body.command);
    for (const { dest: client, body: reply } of turn.sent) {
      const asked = this.#open.get(client);
      if (reply.type !== 'ClientReply' || !asked) continue;
      this.#open.delete(client);
      this.#answer(asked, ...endOf(asked, reply, turn, client));
    }
  }

  nodeDied(id: string): void {
    for (const [client, asked] of this.#open) {
      if (asked.node !== id || asked.note.state !== 'waiting') continue;
      const note = asked.note.isWrite
        ? this.#answer(asked, 'uncertain', 'no reply')
        : this.#answer(asked, 'refused', 'connection lost');
      this.#open.set(client, { node: id, note });
    }
  }

  gaveUp(client: string): void {
    const asked = this.#open.get(client);
    this.#open.delete(client);
    if (asked?.note.state !== 'waiting') return;
    if (asked.note.isWrite) this.#answer(asked, 'uncertain', 'no reply');
    else this.#answer(asked, 'refused', 'no answer');
  }

  /** Returns a node's recent client requests for display, or null if they have not changed since the last call. */
  takeSample(id: string): RequestSample | null {
    if (!this.#changed.delete(id)) return null;
    const waiting = [...this.#open.values()].flatMap(({ node, note }) =>
      node === id && note.state === 'waiting' ? [note] : [],
    );
    const notes = [...(this.#answered.get(id) ?? []), ...waiting.slice(-notesMax)];
    return { notes, waitingCount: waiting.length };
  }

  #ask(node: string, command: LabCommand): void {
    this.#order += 1;
    const note: RequestNote = {
      number: this.#order,
      order: this.#order,
      command: shownCommand(command),
      subject: `${command.op} ${shownLabText(command.key, replyCharsMax)}`,
      isWrite: command.op === 'set',
      state: 'waiting',
      reply: '',
    };
    this.#open.set(command.client, { node, note });
    this.#changed.add(node);
    if (this.#open.size > openMax) this.#open.delete(this.#open.keys().next().value ?? '');
  }

  #answer({ node, note }: Asked, state: RequestNote['state'], reply: string): RequestNote {
    this.#order += 1;
    const answered = { ...note, order: this.#order, state, reply };
    const others = this.#answered.get(node)?.filter(({ subject }) => subject !== note.subject);
    this.#answered.set(node, [...(others ?? []), answered].slice(-notesMax));
    this.#changed.add(node);
    return answered;
  }
}

/** Classifies a reply. A failed write is uncertain, unless it was refused at once without logging or forwarding it. */
function endOf(
  { node, note }: Asked,
  reply: ClientReplyBody,
  { input, after, sent }: LabTurn,
  client: string,
): [RequestNote['state'], string] {
  if (reply.ok) {
    const { value = null } = reply;
    const read = value === null ? '(nil)' : `"${shownLabText(value, replyCharsMax)}"`;
    return ['done', `${note.isWrite ? 'OK' : read}${after.id === node ? '' : ` from ${after.id}`}`];
  }
  const isLogged = after.log.at(-1)?.command?.client === client;
  const isTurnedAway = input.src === client && !isLogged && sent.length === 1;
  if (note.isWrite && !isTurnedAway) return ['uncertain', 'UNCERTAIN'];
  if (after.role === 'leader') return ['refused', 'refused'];
  const hint = reply.leaderId ? `, try ${shownLabText(reply.leaderId, replyCharsMax)}` : '';
  return ['refused', `not leader${hint}`];
}
