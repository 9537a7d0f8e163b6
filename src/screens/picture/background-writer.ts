/**
 * A demo client that checks for lost writes. Each write adds a serial number to a set of the writer's own. It is read
 * back at once, and again from every new leader. The lab has no sets, so there each write gets a key.
 */

import { thrownMessage } from '../../core/base/index.ts';
import {
  type ClusterHandle,
  type ClusterView,
  isSupported,
  leaderOf,
  type NodeView,
} from '../../core/control/index.ts';
import { isAnotherCluster, isCaughtUp } from './leader-history.ts';
import type { LineReply } from './reply-lines.ts';
import { writeEveryMs, writeSteadily } from './steady-writer.ts';
import { noWrites, WriteLedger, type WriteTally } from './write-tally.ts';

/** After this many writes, which take over five hours, the set is deleted and the tally starts again. */
const writesMax = 100_000;
/** The most writes that one request reads back. */
const batchMax = 100;
const overdueMs = 1000;

interface WrittenCluster {
  /** Returns the cluster's current state, or null until it is first known. */
  readonly view: () => ClusterView | null;
  /** Sends a Redis command to a node. `words` never need quoting, so they may simply be joined with spaces. */
  readonly send: (node: NodeView['id'], words: readonly string[]) => Promise<LineReply>;
  /** Reads back in the lab, where each GET would add an entry to the log. */
  readonly ask: ClusterHandle['ask'];
  readonly onChange: (tally: WriteTally) => void;
}

export class BackgroundWriter {
  readonly #cluster: WrittenCluster;
  #stopWriting: (() => void) | null = null;
  #checkTimer: ReturnType<typeof setInterval> | undefined;
  #key = newKey();
  #serial = 0;
  #ledger = new WriteLedger();
  #tally = noWrites;
  #view: ClusterView | null = null;
  /** The latest leadership, and how many keys it had at the last read. */
  #reader = { leadership: '', isBusy: false, keys: 0 };
  /** When each write was acknowledged whose first read is under way. Counting it already would make the tally flicker. */
  readonly #fresh = new Map<number, number>();
  #failingFromMs = 0;

  constructor(cluster: WrittenCluster) {
    this.#cluster = cluster;
  }

  /** Starts or stops the writes. Earlier writes are still read back from each new leader, until `stop`. */
  setRunning(isOn: boolean): void {
    if (isOn === (this.#stopWriting !== null)) return;
    this.#stopWriting?.();
    this.#stopWriting = isOn
      ? writeSteadily(
          () => this.#look(),
          (leader) => this.#write(leader),
        )
      : null;
    this.#checkTimer ??= setInterval(() => void this.#check(), writeEveryMs);
    this.#failingFromMs = Date.now() + overdueMs;
  }

  /** Ends all writes, reads and calls of `onChange`. */
  stop(): void {
    this.setRunning(false);
    clearInterval(this.#checkTimer);
    this.#checkTimer = undefined;
  }

  get #hasSets(): boolean {
    return isSupported(this.#view ?? {}, 'allCommands');
  }

  /** Returns the current view, after taking note of a new cluster or leader. Null once stopped. */
  #look(): ClusterView | null {
    const view = this.#checkTimer === undefined ? null : this.#cluster.view();
    if (!view) return null;
    if (isAnotherCluster(this.#view?.events ?? [], view.events)) this.#ledger = new WriteLedger();
    this.#view = view;
    const leader = leaderOf(view);
    const leadership = `${leader?.id} ${leader?.report?.term} ${leader?.startedAtMs}`;
    if (!leader) this.#failingFromMs = 0;
    else if (leadership !== this.#reader.leadership) {
      this.#reader = { leadership, isBusy: false, keys: 0 };
      this.#ledger.markAllUnread();
      // The failures of the former leader say nothing about this one.
      this.#failingFromMs = Date.now() + this.#patienceMs;
    }
    return view;
  }

  async #write({ id }: NodeView): Promise<void> {
    if (this.#serial === writesMax) return this.#startAgain(id);
    const [ledger, reader, serial] = [this.#ledger, this.#reader, ++this.#serial];
    const target = this.#hasSets ? ['SADD', this.#key] : ['SET', this.#prefixOf(serial) + serial];
    try {
      const { isFailure, lines } = await this.#cluster.send(id, [...target, `${serial}`]);
      if (!isFailure) ledger.acknowledge(serial, reader.leadership);
      else if (lines[0]?.startsWith('(error) UNCERTAIN')) ledger.uncertain += 1;
    } catch (error) {
      if (!thrownMessage(error).includes('ECONNREFUSED')) ledger.uncertain += 1;
    }
    const isAcknowledged = ledger.holders.has(serial);
    if (isAcknowledged) this.#fresh.set(serial, Date.now());
    // A former leader's late reply says nothing about whether writes succeed now.
    if (reader === this.#reader)
      this.#failingFromMs = isAcknowledged ? Date.now() + this.#patienceMs : 0;
    void this.#check();
  }

  /** How long a reply may take. It grows in slow motion. */
  get #patienceMs(): number {
    return overdueMs / Math.min(1, this.#view?.speed || 1);
  }

  async #startAgain(leader: NodeView['id']): Promise<void> {
    const full = this.#key;
    this.#key = newKey();
    this.#serial = 0;
    this.#ledger = new WriteLedger();
    await this.#cluster.send(leader, ['DEL', full]);
  }

  async #check(): Promise<void> {
    const view = this.#look();
    const leader = view && leaderOf(view);
    const reader = this.#reader;
    const keys = leader?.report?.keys ?? 0;
    const isDue = this.#ledger.unread.size > 0 || keys !== reader.keys;
    if (leader?.report && isDue && isCaughtUp(leader.report) && !reader.isBusy) {
      reader.isBusy = true;
      // The next check repeats a read that has failed.
      if (await this.#readBack(leader.id).catch(() => false)) reader.keys = keys;
      reader.isBusy = false;
    }
    if (this.#look()) this.#publish();
  }

  /** Reads all unread writes from the leader. Returns false if it was interrupted. */
  async #readBack(leader: NodeView['id']): Promise<boolean> {
    const [ledger, reader] = [this.#ledger, this.#reader];
    const due = [...(ledger.lastFound === null ? [] : [ledger.lastFound]), ...ledger.unread];
    for (let from = 0; from < due.length; from += batchMax) {
      const serials = due.slice(from, from + batchMax);
      const found = await this.#find(leader, serials);
      if (!found || !this.#look() || reader !== this.#reader || ledger !== this.#ledger)
        return false;
      // No failover explains a write that is gone from a leader that had it. A client has run DEL or FLUSHALL.
      const isDeleted = (serial: number) =>
        !found.has(serial) && ledger.holders.get(serial) === reader.leadership;
      if (this.#hasSets && serials.some(isDeleted)) this.#ledger = new WriteLedger();
      for (const serial of serials) ledger.markRead(serial, reader.leadership, found.has(serial));
    }
    return true;
  }

  /** Returns the writes that a node has, among at least `serials`. Null if it refuses to answer. */
  async #find(node: NodeView['id'], serials: readonly number[]): Promise<Set<number> | null> {
    if (this.#hasSets) {
      const { isFailure, lines } = await this.#cluster.send(node, [
        'SMISMEMBER',
        this.#key,
        ...serials.map(String),
      ]);
      return isFailure ? null : new Set(serials.filter((_, at) => lines[at]?.endsWith(' 1')));
    }
    const found = new Set<number>();
    for (const prefix of new Set(serials.map((serial) => this.#prefixOf(serial)))) {
      const { pairs } = await this.#cluster.ask({ type: 'keys', node, prefix, max: batchMax });
      for (const { value } of pairs) found.add(Number(value));
    }
    return found;
  }

  /** In the lab, the keys of each batch share a prefix, so that one question lists them. */
  #prefixOf(serial: number): string {
    return `${this.#key}:${Math.floor(serial / batchMax)}:`;
  }

  #publish(): void {
    const { holders, unread, lost, uncertain } = this.#ledger;
    for (const [serial, atMs] of this.#fresh) {
      if (!unread.has(serial) || Date.now() > atMs + this.#patienceMs) this.#fresh.delete(serial);
    }
    const kept = holders.size - lost.size;
    const tally: WriteTally = {
      acknowledged: holders.size - this.#fresh.size,
      uncertain,
      lost: lost.size,
      unread: unread.size - this.#fresh.size,
      keys: this.#hasSets ? Math.min(1, kept) : kept,
      isFailing: this.#stopWriting !== null && Date.now() >= this.#failingFromMs,
    };
    if (JSON.stringify(tally) === JSON.stringify(this.#tally)) return;
    this.#tally = tally;
    this.#cluster.onChange(tally);
  }
}

/** Returns a random key, which keeps this writer apart from users, other writers and earlier runs. */
function newKey(): string {
  // A page that came over plain HTTP has no `crypto.randomUUID`.
  const [number = 0] = crypto.getRandomValues(new Uint32Array(1));
  return `trickle:${number.toString(16).padStart(8, '0')}`;
}
