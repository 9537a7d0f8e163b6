/** The clients that sent MONITOR, and so see each command that this node receives. */

import { type ByteString, escapeByte } from '../../../core/base/index.ts';
import type { Admission } from '../access/known-users.ts';
import type { Connection } from '../client/connection.ts';
import { shownWords } from './shown-words.ts';

const bellAndBackspace: Readonly<Record<string, string>> = { '\u0007': '\\a', '\b': '\\b' };

export class Monitors {
  readonly #connections = new Set<Connection>();
  readonly #hidesValues: boolean;

  constructor(hidesValues: boolean) {
    this.#hidesValues = hidesValues;
  }

  get isEmpty(): boolean {
    return this.#connections.size === 0;
  }

  add(connection: Connection, at: Admission): void {
    connection.client.monitorSince = at;
    this.#connections.add(connection);
  }

  delete(connection: Connection): void {
    connection.client.monitorSince = null;
    this.#connections.delete(connection);
  }

  /** Sends a command to all monitors. A monitor that reads too slowly is disconnected, like a slow subscriber. */
  show({ address, client }: Connection, words: readonly ByteString[], dateMs: number): void {
    const shown = shownWords(words, this.#hidesValues).map(quoted).join(' ');
    const time = (dateMs / 1000).toFixed(6);
    const text = `${time} [${client.database ?? 0} ${address}] ${shown}`;
    for (const connection of this.#connections) connection.push({ type: 'simple', text });
  }
}

/** Quotes a word and escapes its non-printable bytes, as Redis does. */
function quoted(word: ByteString): string {
  const text = word.replace(/[^ -~]|["\\]/g, (byte) => bellAndBackspace[byte] ?? escapeByte(byte));
  return `"${text}"`;
}
