/** Cuts what one client sends into commands, so that a fault can come between any two. */

import { encodeRequest, RequestDecoder, requestLimits } from '../../../node/resp/index.ts';
import { describeCommand } from './command-text.ts';
import { mayWait } from './reply-loss.ts';
import { toSentCommand } from './tap.ts';

export interface SplitCommand {
  /** See `describeCommand`. */
  readonly text: string;
  readonly mayBlock: boolean;
}

/** Null bytes stand for what is not a command, and end the connection. */
export interface SplitBytes {
  readonly bytes: Buffer | null;
  /** The command that these bytes complete. */
  readonly command?: SplitCommand;
}

/** A transaction counts as one command, because it takes effect as one. It is named after its first command. */
export class CommandSplitter {
  readonly #port: number;
  readonly #decoder = new RequestDecoder(requestLimits);
  #transaction: string | null = null;

  constructor(port: number) {
    this.#port = port;
  }

  *split(chunk: Buffer): Iterable<SplitBytes> {
    const { requests, error } = this.#decoder.decode(chunk);
    let encoded = '';
    for (const request of requests) {
      encoded += encodeRequest(request);
      const sent = toSentCommand(request, this.#port);
      const text = this.#complete(sent.name, describeCommand(sent));
      if (text === null) continue;
      yield { bytes: Buffer.from(encoded, 'latin1'), command: { text, mayBlock: mayWait(sent) } };
      encoded = '';
    }
    if (encoded !== '') yield { bytes: Buffer.from(encoded, 'latin1') };
    if (error !== null) yield { bytes: null };
  }

  /** Returns the text of the command that ends here, or null within a transaction. */
  #complete(name: string, text: string): string | null {
    if (name === 'multi') this.#transaction ??= text;
    else if (this.#transaction === 'MULTI') this.#transaction += ` ${text}`;
    const whole = this.#transaction ?? text;
    if (/^(exec|discard|reset)$/.test(name)) this.#transaction = null;
    return this.#transaction === null ? whole : null;
  }
}
