/** Fakes for the disk, network and client replies that a node's driver calls, for the tests of the driver. */

import assert from 'node:assert/strict';
import type {
  ChunkRequest,
  Message,
  Persist,
  RaftEvent,
  SnapshotChunk,
} from '../../../src/core/raft/index.ts';
import type { AdminAnswer, Answer } from '../../../src/core/replica/index.ts';
import type { EffectHandlers } from '../../../src/node/runtime/driver.ts';

/** Records everything that the driver writes, sends and answers. A disk write finishes only when the test calls `sync`. */
export class FakeHandlers implements EffectHandlers {
  readonly persists: Persist[] = [];
  readonly messages: Message[] = [];
  readonly batches: (readonly Answer[])[] = [];
  readonly events: RaftEvent[] = [];
  readonly adminAnswers: AdminAnswer[] = [];
  /** The types of the reported events and sent messages, in the order in which the driver emitted them. */
  readonly sent: string[] = [];
  /** The chunks that were requested, each with the callback for its answer. */
  readonly chunkReads: {
    readonly request: ChunkRequest;
    readonly onRead: (chunk: SnapshotChunk | null) => void;
  }[] = [];
  #onPersisted: (() => void) | null = null;

  get answers(): readonly Answer[] {
    return this.batches.flat();
  }

  persist(persist: Persist, onPersisted: () => void): void {
    assert.equal(this.#onPersisted, null, 'a write began before the last one was done');
    this.persists.push(persist);
    this.#onPersisted = onPersisted;
  }

  send(messages: readonly Message[]): void {
    this.messages.push(...messages);
    this.sent.push(...messages.map(({ type }) => type));
  }

  answer(answers: readonly Answer[]): void {
    this.batches.push(answers);
  }

  answerAdmin(answers: readonly AdminAnswer[]): void {
    this.adminAnswers.push(...answers);
  }

  readChunk(request: ChunkRequest, onRead: (chunk: SnapshotChunk | null) => void): void {
    this.chunkReads.push({ request, onRead });
  }

  turnTaken({ events }: { readonly events: readonly RaftEvent[] }): void {
    this.events.push(...events);
    this.sent.push(...events.map(({ type }) => type));
  }

  turnEnded(): void {}

  /** Finishes the write in progress. */
  sync(): void {
    const onPersisted = this.#onPersisted;
    this.#onPersisted = null;
    onPersisted?.();
  }
}
