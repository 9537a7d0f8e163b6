/**
 * A node in a scenario: Raft, its disk and a small key-value state machine. It reports what it does
 * as lines of the transcript.
 */

import type { LeadershipProof, Message } from '../../../src/core/raft/index.ts';
import { Node, type NodeSetup } from '../raft/node.ts';
import { describeEvent, describeLog, describeMessage } from './describe.ts';

interface PendingRead {
  readonly readId: number;
  readonly key: string;
}

export class ScenarioNode extends Node {
  /** While this is true, each disk write waits for the scenario's `sync` command. */
  isDiskSlow = false;
  readonly #report: (line: string) => void;
  #values = new Map<string, string>();
  #reads: PendingRead[] = [];
  #lastReadId = 0;
  /**
   * Records what the node has already reported, so that nothing appears twice in the transcript.
   */
  #reported = { events: 0, committed: 0, restored: 0, log: '', term: 0, isWriting: false };

  constructor(setup: NodeSetup, report: (line: string) => void) {
    super(setup);
    this.#report = report;
    this.#resetAfterStart();
  }

  /** The state machine's contents, such as `x=1 y=2`. */
  get values(): string {
    return [...this.#values].map(([key, value]) => `${key}=${value}`).join(' ');
  }

  /** The chunks of a snapshot of the state, with one key each. */
  get chunks(): readonly string[] {
    return this.#values.size === 0 ? [';'] : this.values.split(' ').map((pair) => `${pair};`);
  }

  override step(...messages: readonly Message[]): void {
    for (const message of messages) {
      this.#report(`${this.id} <- ${describeMessage(message)}`);
      super.step(message);
    }
  }

  override run(): Message[] {
    const sent = this.isDiskSlow ? this.#runWithoutDisk() : super.run();
    this.#apply();
    this.#reportEvents();
    this.#answerReads();
    return sent;
  }

  #runWithoutDisk(): Message[] {
    const sent = [...this.take()];
    while (this.state.lastApplied < this.state.commitIndex) sent.push(...this.take());
    if (this.isWriting && !this.#reported.isWriting) this.#report(`${this.id} starts a disk write`);
    this.#reported.isWriting = this.isWriting;
    return sent;
  }

  override sync(): void {
    super.sync();
    if (this.isDiskSlow) this.#report(`${this.id} completes the disk write`);
    this.#reported.isWriting = false;
  }

  /** Crashes and restarts the node: what is not on the disk is lost. */
  override restart(): void {
    super.restart();
    this.#resetAfterStart();
  }

  read(key: string, proof: LeadershipProof): void {
    this.#lastReadId += 1;
    this.#reads.push({ readId: this.#lastReadId, key });
    this.raft.requestRead(this.#lastReadId, proof);
  }

  /** Reports the log and commitIndex if they have changed since the last report. */
  reportLog(): void {
    const log = describeLog(this.state);
    if (log !== this.#reported.log) this.#report(`${this.id} ${log}`);
    this.#reported.log = log;
  }

  #resetAfterStart(): void {
    const { events, state } = this;
    const log = describeLog(state);
    const term = state.currentTerm;
    this.#reported = {
      events: events.length,
      committed: 0,
      restored: 0,
      log,
      term,
      isWriting: false,
    };
    this.#reads = [];
    this.#restore(this.store.chunks.map(({ data }) => data).join(''));
  }

  #restore(data: string): void {
    const pairs = data.split(';').filter((pair) => pair !== '');
    this.#values = new Map(pairs.map((pair) => pair.split('=') as [string, string]));
  }

  /**
   * Updates the state machine. A leader's snapshot comes first, because it replaces the entries
   * that it covers.
   */
  #apply(): void {
    const { restored, committed } = this;
    const data = restored[this.#reported.restored];
    const hasRestored = data !== undefined;
    if (hasRestored) this.#restore(data);
    for (const entry of committed.slice(this.#reported.committed)) {
      if (hasRestored && entry.index <= this.state.snapshot.index) continue;
      const [word, key = '', value = ''] = entry.data.split(' ');
      if (entry.kind === 'command' && word === 'set') this.#values.set(key, value);
    }
    this.#reported.restored = restored.length;
    this.#reported.committed = committed.length;
  }

  #reportEvents(): void {
    const { currentTerm } = this.state;
    const news = this.events.slice(this.#reported.events);
    const saysTerm = news.some((event) => 'term' in event && event.term === currentTerm);
    if (currentTerm !== this.#reported.term && !saysTerm) {
      this.#report(`${this.id} enters term ${currentTerm}`);
    }
    for (const event of news) this.#report(`${this.id} ${describeEvent(event)}`);
    this.#reported.term = currentTerm;
    this.#reported.events = this.events.length;
  }

  #answerReads(): void {
    this.#reads = this.#reads.filter(({ readId, key }) => {
      const result = this.readResults.find((candidate) => candidate.readId === readId);
      if (!result) return true;
      if (result.index === null) {
        this.#report(`${this.id} cannot read ${key}: no leader is known`);
        return false;
      }
      if (this.state.lastApplied < result.index) return true;
      const value = this.#values.get(key) ?? 'nothing';
      this.#report(`${this.id} reads ${key}: ${value} (as of index ${result.index})`);
      return false;
    });
  }
}
