/** What a connection holds once the node has run the commands that were sent on it. */

import type { ByteString, Reply } from '../../../core/base/index.ts';
import { type Setting, type Settings, settingsIn } from './settings.ts';

type Words = readonly ByteString[];
type OnAnswer = (reply: Reply) => void;

export function nameOf([name = '']: Words): string {
  return name.toLowerCase();
}

export function endsTransaction(words: Words): boolean {
  return ['exec', 'discard', 'reset'].includes(nameOf(words));
}

export class ConnectionState {
  readonly #node: string;
  readonly #settings: Settings;
  readonly #applied = new Map<Setting['name'], Setting>();
  /** The open transaction: how many commands it has, and those among them that are settings. */
  #transaction: { length: number; readonly settings: Map<number, Words> } | null = null;
  #isWatching = false;
  #isMonitoring = false;
  readonly #subscriptions = new Map<string, number>();

  constructor(node: string, settings: Settings) {
    this.#node = node;
    this.#settings = settings;
  }

  get isInTransaction(): boolean {
    return this.#transaction !== null;
  }

  /** True after MULTI or WATCH, which a new connection cannot take over. */
  get hasTransaction(): boolean {
    return this.isInTransaction || this.#isWatching;
  }

  get isListening(): boolean {
    return this.#isMonitoring || [...this.#subscriptions.values()].some((count) => count > 0);
  }

  /** The settings of the next command. A transaction keeps those with which it began. */
  get settings(): Setting[] {
    return this.isInTransaction
      ? [...this.#applied.values()]
      : this.#settings.inForceAt(this.#node);
  }

  /** Returns the user's settings that must be sent before `commands`, and counts them as sent. */
  takeMissing(commands: readonly Words[]): Setting[] {
    // The way out of a login that no longer works must not depend on it.
    const isLogin = (words: Words) => nameOf(words) === 'reset' || nameOf(words) === 'auth';
    if (commands.every(isLogin)) return [];
    const replaced = settingsIn(commands[0] ?? [], this.#node).map(({ name }) => name);
    const missing = this.settings.filter(
      (one) => this.#applied.get(one.name) !== one && !replaced.includes(one.name),
    );
    for (const one of missing) this.#applied.set(one.name, one);
    return missing;
  }

  /** Takes note of a command that is being sent. Returns a function if its answer matters. */
  follow(words: Words): OnAnswer | null {
    const name = nameOf(words);
    if (endsTransaction(words)) return this.#end(name);
    if (this.#transaction) {
      const at = this.#transaction.length++;
      if (name === 'select') this.#transaction.settings.set(at, words);
      return null;
    }
    // RAFT SESSION tags one write. Sent again after that write, it would make the next one a repetition.
    if (this.#applied.delete('RAFT SESSION'))
      this.#settings.forget((one) => one.name === 'RAFT SESSION' && one.node === this.#node);
    if (name === 'multi') this.#transaction = { length: 0, settings: new Map() };
    if (name === 'watch' || name === 'unwatch') this.#isWatching = name === 'watch';
    if (name !== 'monitor') return this.#set(words);
    return (reply) => {
      this.#isMonitoring ||= reply.type !== 'error';
    };
  }

  /** Takes note of a reply that may confirm a subscription or its end. */
  hear(reply: Reply): void {
    const [topic, , count] = reply.type === 'array' ? reply.items : [];
    const match = topic?.type === 'bulk' && /^(?:p?|(s))(?:un)?subscribe$/.exec(topic.bytes);
    if (match && count?.type === 'integer')
      this.#subscriptions.set(match[1] ?? '', Number(count.value));
  }

  #end(name: string): OnAnswer | null {
    const transaction = this.#transaction;
    this.#transaction = null;
    if (transaction || name === 'reset') this.#isWatching = false;
    if (name === 'reset') {
      this.#settings.forget(({ node }) => node === null || node === this.#node);
      this.#applied.clear();
      this.#subscriptions.clear();
      this.#isMonitoring = false;
    }
    if (name !== 'exec' || !transaction) return null;
    const queued = [...transaction.settings].map(([at, words]) => ({ at, on: this.#set(words) }));
    return (reply) => {
      const items = reply.type === 'array' ? reply.items : [];
      for (const { at, on } of queued) on?.(items[at] ?? { type: 'error', text: 'EXECABORT' });
    };
  }

  #set(words: Words): OnAnswer | null {
    const made = settingsIn(words, this.#node).map((setting) => {
      const before = this.#applied.get(setting.name);
      this.#applied.set(setting.name, setting);
      return { setting, before, settle: this.#settings.propose(setting) };
    });
    if (made.length === 0) return null;
    return ({ type }) => {
      for (const { setting, before, settle } of made) {
        settle(type !== 'error');
        if (type !== 'error' || this.#applied.get(setting.name) !== setting) continue;
        if (before) this.#applied.set(setting.name, before);
        else this.#applied.delete(setting.name);
      }
    };
  }
}
