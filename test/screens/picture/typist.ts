/** Types into a `CommandSession`, as both screens do. */

import { setTimeout } from 'node:timers/promises';
import { type ClusterView, type Connect, readClientLine } from '../../../src/core/control/index.ts';
import { CommandSession } from '../../../src/screens/picture/index.ts';

export class Typist {
  readonly session: CommandSession;
  readonly #view: () => ClusterView;
  selected = 'n1';

  constructor(view: () => ClusterView, connect: Connect) {
    this.#view = view;
    this.session = new CommandSession(connect);
  }

  /** The transcript, with one text for each exchange. */
  get shown(): string[] {
    return this.session.transcript
      .exchanges()
      .map(({ command, reply }) => [...(command ? [command] : []), ...reply].join('\n'));
  }

  /** Types each line once the one before it has ended, and returns the replies. */
  async type(...lines: string[]): Promise<string[]> {
    const { transcript } = this.session;
    const replies: string[] = [];
    for (const line of lines) {
      const ended = this.session.run(readClientLine(line, this.selected, this.#view()));
      const typed = transcript.exchanges().at(-1)?.number;
      await ended;
      replies.push(
        transcript
          .exchanges()
          .find(({ number }) => number === typed)
          ?.reply.join('\n') ?? '',
      );
    }
    return replies;
  }

  async untilShown(text: string): Promise<void> {
    while (!this.shown.some((one) => one.includes(text))) await setTimeout(10);
  }

  close(): void {
    this.session.close();
  }
}
