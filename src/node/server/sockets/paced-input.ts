/**
 * Feeds a socket's data to its parser in small pieces, so that parsing does not delay heartbeats. Otherwise Node's HTTP
 * parser could handle thousands of requests in one go. Large replies from the leader pose the same risk.
 */

import type { Socket } from 'node:net';
import type { ConnectionTurns, TurnTaker } from './connection-turns.ts';

export class PacedInput implements TurnTaker {
  readonly #socket: Socket;
  readonly #turns: ConnectionTurns;
  readonly #pieceBytesMax: number;
  readonly #parsers: readonly ((chunk: Buffer) => void)[];
  readonly #chunks: Buffer[] = [];
  #hasPaused = false;

  /** Takes over the socket's existing `data` listeners, and feeds them at most `pieceBytesMax` bytes at a time. */
  constructor(socket: Socket, turns: ConnectionTurns, pieceBytesMax: number) {
    this.#socket = socket;
    this.#turns = turns;
    this.#pieceBytesMax = pieceBytesMax;
    this.#parsers = socket.listeners('data') as ((chunk: Buffer) => void)[];
    for (const parse of this.#parsers) socket.off('data', parse);
    socket.on('data', (chunk: Buffer) => this.#read(chunk));
  }

  takeSlice(): boolean {
    const chunk = this.#chunks.shift();
    if (!chunk || this.#socket.destroyed) return false;
    if (chunk.length > this.#pieceBytesMax) {
      this.#chunks.unshift(chunk.subarray(this.#pieceBytesMax));
    }
    for (const parse of this.#parsers) parse(chunk.subarray(0, this.#pieceBytesMax));
    if (this.#chunks.length > 0) return true;
    if (this.#hasPaused) this.#socket.resume();
    this.#hasPaused = false;
    return false;
  }

  /** Parses all buffered input now. Call this when the socket ends, or it will close with input still unparsed. */
  flush(): void {
    while (this.takeSlice());
  }

  #read(chunk: Buffer): void {
    if (this.#chunks.length > 0) {
      // Earlier input is still waiting to be parsed, so put this chunk back. This happens because Node's HTTP server
      // resumes a paused socket whenever it wants more of a request body.
      this.#socket.pause();
      this.#socket.unshift(chunk);
      return;
    }
    this.#chunks.push(chunk);
    this.#turns.serve(this);
    if (this.#chunks.length === 0) return;
    this.#hasPaused = true;
    this.#socket.pause();
  }
}
