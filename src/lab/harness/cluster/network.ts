/** The messages between the nodes of the lab. Each waits until a step delivers or drops it. */

import type { Envelope, PeerBody } from './protocol.ts';
import type { WaitingMessage } from './state.ts';
import type { MessageName } from './steps.ts';

/** Beyond this many messages in flight, a link drops its oldest. Raft tolerates message loss. */
const waitingPerLinkMax = 64;

export function messagesLike(
  messages: readonly WaitingMessage[],
  { from, to, message }: Omit<MessageName, 'position'>,
): WaitingMessage[] {
  return messages.filter(
    ({ src, dest, body }) => src === from && dest === to && body.type === message,
  );
}

export function messageNamed(
  messages: readonly WaitingMessage[],
  name: MessageName,
): WaitingMessage | null {
  return messagesLike(messages, name).at(name.position) ?? null;
}

/**
 * Identifies a pending message for replay: by sender, receiver, type, and position among the messages that match these.
 * The newest gets position -1, which stays valid if earlier steps are removed from the scenario.
 */
export function nameOfMessage(
  messages: readonly WaitingMessage[],
  waiting: WaitingMessage,
): MessageName {
  const { src: from, dest: to, body } = waiting;
  const alike = messagesLike(messages, { from, to, message: body.type });
  const position = alike.at(-1) === waiting ? -1 : alike.indexOf(waiting);
  return { from, to, message: body.type, position };
}

/** Finds an AppendEntries in flight that is like `whole`, but has only its first `count` entries. */
export function prefixOf(
  whole: WaitingMessage,
  count: number,
  messages: readonly WaitingMessage[],
): WaitingMessage | undefined {
  if (whole.body.type !== 'AppendEntries') return undefined;
  const { term, prevLogIndex } = whole.body;
  return messages.findLast(
    ({ src, dest, body }) =>
      src === whole.src &&
      dest === whole.dest &&
      body.type === 'AppendEntries' &&
      body.term === term &&
      body.prevLogIndex === prevLogIndex &&
      body.entries.length === count,
  );
}

export class LabNetwork {
  #messages: readonly WaitingMessage[] = [];
  #sent = 0;

  get messages(): readonly WaitingMessage[] {
    return this.#messages;
  }

  /**
   * Adds the messages of one answer. They displace only those of earlier answers: if they displaced each other, the start
   * of a long burst would be lost each time, even without faults. The size of an answer limits a burst.
   */
  add(src: string, burst: readonly Omit<Envelope<PeerBody>, 'src'>[], sentAtMs: number): void {
    if (burst.length === 0) return;
    const added = burst.map((message, at) => ({
      src,
      ...message,
      number: this.#sent + at + 1,
      sentAtMs,
    }));
    this.#sent += added.length;
    const displaced = new Set<WaitingMessage>();
    for (const dest of new Set(added.map((message) => message.dest))) {
      const isOnLink = (message: WaitingMessage) => message.src === src && message.dest === dest;
      const earlier = this.#messages.filter(isOnLink);
      const count = added.filter(isOnLink).length;
      const excess = Math.max(0, earlier.length + count - waitingPerLinkMax);
      for (const message of earlier.slice(0, Math.min(excess, count))) displaced.add(message);
    }
    this.#messages = [...this.#messages.filter((message) => !displaced.has(message)), ...added];
  }

  remove(message: WaitingMessage): void {
    this.#messages = this.#messages.filter((other) => other !== message);
  }
}
