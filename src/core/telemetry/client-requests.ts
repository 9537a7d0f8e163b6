/**
 * Tracks a node's client requests for display. To stay cheap under load, it keeps only references and formats just the
 * sampled requests. Connection commands such as AUTH and HELLO bypass the replica and never appear here.
 */

import { shownBytes, toUtf8, unreachable } from '../base/index.ts';
import { hiddenText, type RequestNote, type RequestSample } from '../control/index.ts';
import { firstKeyOf } from '../kv/index.ts';
import type { Outcome, Request } from '../replica/index.ts';
import { describeRequest, sizeIfLong } from './log-lines.ts';

/** The maximum number of pending requests that are tracked. Further requests are not shown. */
const followedMax = 1000;
/** How many of the most recently answered requests are kept as candidates for display. */
const answersKeptMax = 16;
/** How many pending and how many answered client requests a node reports for display. */
const notesMax = { waiting: 4, answered: 4 } as const;
const commandCharsMax = 60;
const replyCharsMax = 40;

/** How a request ended on this node: with an outcome, or by being forwarded to the leader. */
type RequestEnd = Outcome | { readonly type: 'forwarded' };

interface Answered extends Pick<Request, 'command' | 'session'> {
  readonly number: number;
  readonly order: number;
  readonly end: RequestEnd;
}

export class ClientRequests {
  readonly #takeOrder: () => number;
  readonly #hideValues: boolean;
  readonly #waiting = new Map<Request, number>();
  #answered: Answered[] = [];
  #answeredNotes: readonly RequestNote[] = [];
  #hasChanged = false;

  /** `takeOrder` returns a sequence number, which the UI uses to sort the requests of all nodes by time. */
  constructor(takeOrder: () => number, hideValues: boolean) {
    this.#takeOrder = takeOrder;
    this.#hideValues = hideValues;
  }

  add(request: Request): void {
    if (this.#waiting.size >= followedMax) return;
    this.#waiting.set(request, this.#takeOrder());
    this.#hasChanged = true;
  }

  end(request: Request, end: RequestEnd): void {
    const number = this.#waiting.get(request);
    if (number === undefined) return;
    this.#waiting.delete(request);
    const { command, session } = request;
    this.#answered.push({ command, session, number, order: this.#takeOrder(), end });
    if (this.#answered.length >= 2 * answersKeptMax)
      this.#answered = this.#answered.slice(-answersKeptMax);
    this.#hasChanged = true;
  }

  /** Returns the latest pending and answered requests for display, or null if unchanged since the last call. */
  takeSample(): RequestSample | null {
    if (!this.#hasChanged) return null;
    this.#hasChanged = false;
    const fresh = this.#answered.slice(-answersKeptMax).map((one) => this.#answeredNote(one));
    this.#answered = [];
    const all = [...this.#answeredNotes, ...fresh];
    // Keep only the latest reply per command and key, so that a stream of writes to one key cannot evict the rest.
    this.#answeredNotes = all
      .filter((note) => all.findLast(({ subject }) => subject === note.subject) === note)
      .slice(-notesMax.answered);
    const waiting = [...this.#waiting]
      .slice(-notesMax.waiting)
      .map(([request, number]) => this.#waitingNote(request, number));
    return { notes: [...this.#answeredNotes, ...waiting], waitingCount: this.#waiting.size };
  }

  #waitingNote(
    { command, session }: Pick<Request, 'command' | 'session'>,
    number: number,
  ): RequestNote {
    const { spec, args } = command;
    const key = spec.internalTo ? '' : (firstKeyOf(spec, args) ?? '');
    return {
      number,
      order: number,
      command: shownBytes(toUtf8(describeRequest(command, this.#hideValues)), commandCharsMax),
      subject: `${spec.name} ${sizeIfLong(key) ?? shownBytes(key, commandCharsMax)}`,
      isWrite: spec.kind === 'write',
      ...(session && { serial: session.serial }),
      state: 'waiting',
      reply: '',
    };
  }

  #answeredNote(answered: Answered): RequestNote {
    const { command, number, order, end } = answered;
    const isHidden = this.#hideValues || command.spec.internalTo !== undefined;
    const [state, reply] = describeEnd(end, isHidden);
    return { ...this.#waitingNote(answered, number), order, state, reply };
  }
}

/** Returns the state of a request that has ended in this way, and its reply in a few words. */
export function describeEnd(end: RequestEnd, isHidden: boolean): [RequestNote['state'], string] {
  const shown = (text: string) => (isHidden ? hiddenText : text);
  switch (end.type) {
    case 'forwarded':
      return ['forwarded', 'passed to the leader'];
    case 'notLeader':
      return ['refused', end.leader ? `not leader, try ${end.leader}` : 'not leader'];
    case 'uncertain':
      return ['uncertain', 'UNCERTAIN'];
    case 'overloaded':
      return ['refused', 'BUSY'];
    case 'outOfMemory':
      return ['refused', 'out of memory'];
    case 'error':
      // The text of an error may quote a value.
      return ['refused', isHidden ? 'error' : shownBytes(end.text, replyCharsMax)];
    case 'simple':
      return ['done', end.text === 'OK' ? 'OK' : shown(shownBytes(end.text, replyCharsMax))];
    case 'integer':
      return ['done', shown(String(end.value))];
    case 'bulk':
      return ['done', shown(sizeIfLong(end.bytes) ?? `"${shownBytes(end.bytes, replyCharsMax)}"`)];
    case 'null':
      return ['done', '(nil)'];
    case 'array':
      return ['done', `(list of ${end.items.length})`];
    case 'map':
      return ['done', `(map of ${end.pairs.length})`];
    default:
      return unreachable(end);
  }
}
