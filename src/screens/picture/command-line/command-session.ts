/**
 * One user's Redis session on a command line, with a connection to each node. No command runs in another context than
 * the user set up: a new connection first gets the login and the database, and the rest of a transaction that is lost,
 * or open at another node, is refused.
 */

import { type Reply, toUtf8 } from '../../../core/base/index.ts';
import {
  type ClientLine,
  type Connect,
  clientLineText,
  shownClientLine,
} from '../../../core/control/index.ts';
import { quoted, ReplyText, replyLines } from '../reply-lines.ts';
import { ConnectionState, endsTransaction, nameOf } from './connection-state.ts';
import { NodeLine } from './node-line.ts';
import { type Setting, Settings, settingsIn } from './settings.ts';
import { type Exchange, Transcript } from './transcript.ts';

export const sessionLimits = {
  /** The size of a line in JSON. With its envelope, it fits into a message from the page. */
  lineBytesMax: 60 * 1024,
  waitingLinesMax: 100,
  /** How often one line may change a setting, because each change is kept until it is answered. */
  settingsPerLineMax: 100,
  /** The lines that are shown of the messages that arrive together. */
  pushedLinesMax: 150,
} as const;

/** What outlasts the session if its page is reloaded. It has no secret. */
interface Held {
  readonly database: string | null;
  /** The nodes at which a transaction is open or lost. */
  readonly transactions: readonly string[];
  readonly isLoggedIn: boolean;
}

type OwnReply = Pick<Exchange, 'reply' | 'isFailure'>;

interface Open {
  readonly node: ClientLine['node'];
  readonly line: NodeLine;
  readonly state: ConnectionState;
}

export class CommandSession {
  readonly transcript = new Transcript();
  readonly #connect: Connect;
  readonly #settings = new Settings();
  /** The connection that the next line for each node takes. */
  readonly #current = new Map<string, Open>();
  /** Also has the connections that only wait for their last replies. */
  readonly #open = new Set<Open>();
  /** The nodes at which a transaction was lost that the user has not yet given up. */
  readonly #lost = new Set<string>();

  constructor(connect: Connect) {
    this.#connect = connect;
  }

  /** True while a line waits for its reply, or a connection for messages. */
  get isCancellable(): boolean {
    return [...this.#open].some(isBusy);
  }

  get held(): Held {
    const shared = this.#settings.inForceAt('');
    const transactions = [...this.#lost, ...this.#transactionNodes()];
    const isLoggedIn = shared.some(({ name }) => name === 'AUTH');
    return { database: databaseIn(shared), transactions, isLoggedIn };
  }

  /** Takes over from a session whose connections have ended. */
  resume({ database, transactions, isLoggedIn }: Held): void {
    if (database !== null)
      this.#settings.propose({ name: 'SELECT', words: ['select', database], node: null });
    for (const node of transactions) this.#lost.add(node);
    for (const node of transactions) this.#notify(lostTransactionText(node));
    if (isLoggedIn) this.#notify('the login has ended with its connection; type AUTH again');
  }

  /** Returns the prompt without its `>`. As in redis-cli, it shows the database and an open transaction. */
  promptOf(node: string): string {
    const state = this.#current.get(node)?.state;
    const database = databaseIn(state?.settings ?? this.#settings.inForceAt(node));
    const marks = [database !== null && `[${database}]`, state?.isInTransaction && '(TX)'];
    return node + marks.filter(Boolean).join('');
  }

  /** Sends a line. Resolves with true once all its commands are answered, and with false if they never will be. */
  run(line: ClientLine): Promise<boolean> {
    const { node, text, commands } = line;
    const command = shownClientLine(text).replace(`${node}>`, () => `${this.promptOf(node)}>`);
    const instead = this.#replyInstead(line);
    if (instead) {
      this.transcript.add({ command, ...instead });
      return Promise.resolve(!instead.isFailure);
    }
    if (commands.some((words) => nameOf(words) === 'reset')) this.#closeAllBut(node);
    const open = this.#current.get(node) ?? this.#openTo(node);
    this.#restore(open, open.state.takeMissing(commands));
    return new Promise((resolve) => this.#send(open, line, command, resolve));
  }

  /** Stops waiting by closing the connections that wait, which is the only way that Redis has. */
  cancel(): void {
    for (const open of [...this.#open].filter(isBusy)) this.#end(open, 'cancelled');
  }

  /**
   * Lets the next lines start on new connections, without what was set for single nodes. A step of a lesson must not wait
   * behind an earlier step's write, or inherit its RAFT READS. Transactions and subscriptions go on.
   */
  startAfresh(): void {
    for (const open of this.#current.values()) {
      if (open.state.hasTransaction || open.state.isListening) continue;
      this.#current.delete(open.node);
      this.#closeIfDone(open);
    }
    const isEnded = ({ node }: Setting) => node !== null && !this.#current.has(node);
    const ended = this.#settings.all.filter(isEnded).map(({ name, node }) => `${name} at ${node}`);
    this.#settings.forget(isEnded);
    if (ended.length > 0)
      this.transcript.add({ reply: [`new connection: ${ended.join(', ')} no longer holds`] });
  }

  close(): void {
    for (const open of this.#open) this.#end(open, 'closed');
  }

  /** Returns what to show for a line that must not be sent. */
  #replyInstead(line: ClientLine): OwnReply | null {
    const { node, isNodeFixed, commands } = line;
    const holders = this.#transactionNodes();
    // The leader or the selected node may have changed under the user's hands.
    const isMeant = isNodeFixed || this.#lost.has(node) || holders.includes(node);
    const lost = [...this.#lost].find((one) => one === node || !isMeant);
    const afterLoss = lost === undefined ? null : this.#replyAfterLoss(lost, commands);
    if (afterLoss) return afterLoss;
    const [holder] = holders;
    if (holder && !isMeant) {
      const end = this.#current.get(holder)?.state.isInTransaction ? 'discard' : 'unwatch';
      return refuse(
        `a transaction is open at ${holder}; end it with "${holder}> ${end}", or begin this line with "${node}>"`,
      );
    }
    const excess = this.#excessOf(line);
    return excess === null ? null : refuse(excess);
  }

  /** Refuses every line up to the one that ends the transaction that was lost at `node`. Only a RESET is sent. */
  #replyAfterLoss(node: string, commands: ClientLine['commands']): OwnReply | null {
    const last = commands.at(-1) ?? [];
    if (!endsTransaction(last)) return refuse(lostTransactionText(node));
    this.#lost.delete(node);
    if (commands.length > 1 || nameOf(last) === 'exec')
      return refuse(`the transaction at ${node} was lost, and none of it ran`);
    return nameOf(last) === 'discard' ? { reply: ['OK'], isFailure: false } : null;
  }

  #excessOf({ text, commands }: ClientLine): string | null {
    const { lineBytesMax, waitingLinesMax, settingsPerLineMax } = sessionLimits;
    if (toUtf8(JSON.stringify(text)).length > lineBytesMax)
      return `a line has at most ${lineBytesMax / 1024} KiB; for a long value, write <100000 bytes>`;
    const waiting = [...this.#open].reduce((sum, { line }) => sum + line.waitingCount, 0);
    if (waiting >= waitingLinesMax) return `${waitingLinesMax} lines are waiting for an answer`;
    if (commands.filter((words) => settingsIn(words, '').length > 0).length > settingsPerLineMax)
      return `a line has at most ${settingsPerLineMax} commands such as SELECT`;
    const silences = commands.some((words) => /^client reply (off|skip)$/i.test(words.join(' ')));
    return silences ? 'this command line needs a reply to each command' : null;
  }

  #transactionNodes(): string[] {
    return [...this.#current.values()]
      .filter(({ state }) => state.hasTransaction)
      .map(({ node }) => node);
  }

  /** The login and the database hold at every node, so RESET ends them everywhere. */
  #closeAllBut(node: string): void {
    for (const open of this.#current.values()) {
      if (open.node !== node) this.#end(open, 'closed by RESET');
    }
  }

  #openTo(node: Open['node']): Open {
    const state = new ConnectionState(node, this.#settings);
    const line = new NodeLine(this.#connect, node, {
      onPushes: (replies) => this.#showPushes(open, replies),
      onLost: (why, wasOpen) => {
        const reason = wasOpen
          ? `the connection to ${node} was lost (${why})`
          : `${node} does not answer: ${why}`;
        if (line.waitingCount === 0 && !state.hasTransaction && !state.isListening)
          this.#notify(reason);
        this.#end(open, reason, wasOpen);
      },
    });
    const open = { node, line, state };
    this.#current.set(node, open);
    this.#open.add(open);
    return open;
  }

  /** Sends settings ahead of the user's line, which waits until they are accepted. */
  #restore(open: Open, missing: readonly Setting[]): void {
    if (missing.length === 0) return;
    const commands = missing.map(({ words }) => words);
    const typed = commands.map((words) => words.map(quoted).join(' ')).join('; ');
    open.line.send({
      line: { node: open.node, text: clientLineText(open.node, typed, 1), commands },
      holdsBack: true,
      onReply: ({ reply }, at) => {
        if (reply.type !== 'error') return;
        const why = `${open.node} refused your earlier ${missing[at]?.name}: ${replyLines(reply)}`;
        this.#end(open, `${why}; type it again, or RESET`);
      },
      onProgress: () => {},
      onEnd: () => {},
    });
  }

  #send(open: Open, line: ClientLine, command: string, resolve: (isDone: boolean) => void): void {
    const followers = line.commands.map((words) => open.state.follow(words));
    const text = new ReplyText();
    const change = this.transcript.add({ command, isWaiting: true });
    open.line.send({
      line,
      holdsBack: false,
      onReply: ({ kind, reply }, at) => {
        const words = line.commands[at] ?? [];
        text.add(reply, words);
        if (nameOf(words).endsWith('subscribe')) open.state.hear(reply);
        if (kind === 'answer') followers[at]?.(reply);
      },
      onProgress: (isDone) => {
        const { lines: reply, isFailure } = text.shown;
        if (isDone) this.#closeIfDone(open);
        change({ reply, isFailure, isWaiting: !isDone });
        if (isDone) resolve(true);
      },
      onEnd: (why, wasSent) => {
        const end = wasSent ? `${why}; a write may still take effect` : `not sent: ${why}`;
        change({ reply: [...text.shown.lines, end], isFailure: true, isWaiting: false });
        resolve(false);
      },
    });
  }

  #showPushes({ state }: Open, replies: readonly Reply[]): void {
    for (const reply of replies) state.hear(reply);
    const lines = replies.flatMap((reply) => replyLines(reply));
    const omitted = lines.length - sessionLimits.pushedLinesMax;
    const reply = omitted > 0 ? [`${omitted} lines left out`, ...lines.slice(omitted)] : lines;
    this.transcript.add({ reply });
  }

  #closeIfDone(open: Open): void {
    if (this.#current.get(open.node) !== open && !isBusy(open)) this.#end(open, 'closed');
  }

  #end(open: Open, why: string, wasOpen = true): void {
    const { node, line, state } = open;
    if (!this.#open.delete(open)) return;
    if (this.#current.get(node) === open) this.#current.delete(node);
    if (state.hasTransaction) this.#lost.add(node);
    line.close(why, wasOpen);
    if (state.hasTransaction) this.#notify(lostTransactionText(node));
    if (state.isListening) this.#notify(`${why}; no more messages come from ${node}`);
  }

  #notify(text: string): void {
    this.transcript.add({ reply: [text], isFailure: true });
  }
}

function refuse(why: string): OwnReply {
  return { reply: [`not sent: ${why}`], isFailure: true };
}

function isBusy({ line, state }: Open): boolean {
  return line.waitingCount > 0 || state.isListening;
}

function databaseIn(settings: readonly Setting[]): string | null {
  const [, database = ''] = settings.find(({ name }) => name === 'SELECT')?.words ?? [];
  return /^[1-9]\d{0,9}$/.test(database) ? database : null;
}

function lostTransactionText(node: string): string {
  return `the transaction at ${node} was lost with its connection; type DISCARD to go on`;
}
