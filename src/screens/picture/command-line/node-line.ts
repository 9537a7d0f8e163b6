/** One connection of a command line: sends lines in order, and hands each reply to the line that it answers. */

import type { Reply } from '../../../core/base/index.ts';
import type { Arrival, ClientLine, Connect, LineConnection } from '../../../core/control/index.ts';

export interface Sending {
  readonly line: ClientLine;
  /** True if the next lines must wait for this one's replies. */
  readonly holdsBack: boolean;
  /** Gets each reply, with the position of its command in the line. */
  onReply(arrival: Arrival, at: number): void;
  /** Follows each batch of replies. */
  onProgress(isDone: boolean): void;
  /** The connection has ended before the last reply. */
  onEnd(why: string, wasSent: boolean): void;
}

interface Owner {
  onPushes(replies: readonly Reply[]): void;
  onLost(why: string, wasOpen: boolean): void;
}

export class NodeLine {
  readonly #connection: LineConnection;
  /** The unanswered lines. The first `#sent` have been sent, and `#answers` commands of the first are answered. */
  readonly #lines: Sending[] = [];
  #sent = 0;
  #answers = 0;

  constructor(connect: Connect, node: ClientLine['node'], owner: Owner) {
    this.#connection = connect(node, {
      onArrivals: (arrivals) => {
        for (const arrival of arrivals) if (arrival.kind !== 'push') this.#take(arrival);
        if (this.#answers > 0) this.#lines[0]?.onProgress(false);
        const pushes = arrivals.flatMap(({ kind, reply }) => (kind === 'push' ? [reply] : []));
        if (pushes.length > 0) owner.onPushes(pushes);
      },
      onLost: (why, wasOpen) => owner.onLost(why, wasOpen),
    });
  }

  get waitingCount(): number {
    return this.#lines.length;
  }

  send(sending: Sending): void {
    this.#lines.push(sending);
    this.#sendDue();
  }

  /** Ends the connection and its unanswered lines. `wasOpen` is false if none of them can have reached the node. */
  close(why: string, wasOpen = true): void {
    this.#connection.close();
    for (const [at, sending] of this.#lines.splice(0).entries())
      sending.onEnd(why, wasOpen && at < this.#sent);
  }

  #sendDue(): void {
    for (const { line } of this.#lines.slice(this.#sent)) {
      if (this.#lines[this.#sent - 1]?.holdsBack) return;
      this.#sent += 1;
      this.#connection.send(line);
    }
  }

  #take(arrival: Arrival): void {
    const [first] = this.#lines;
    first?.onReply(arrival, this.#answers);
    if (!first || arrival.kind === 'part' || ++this.#answers < first.line.commands.length) return;
    this.#lines.shift();
    this.#sent -= 1;
    this.#answers = 0;
    first.onProgress(true);
    this.#sendDue();
  }
}
