/** Collects a simulated node's telemetry from its start to its death, with the same components as a real node. */

import type { ClusterRows, Ledger, NodeEvent, NodeReport } from '../../core/control/index.ts';
import type { Effects, Replica } from '../../core/replica/index.ts';
import {
  ClientNews,
  describeEntry,
  LedgerWriter,
  NodeNews,
  RowWriter,
  SentMessages,
  SyncTimes,
  toNodeReport,
} from '../../core/telemetry/index.ts';

export class IncarnationTelemetry {
  readonly clientNews: ClientNews;
  readonly #replica: Replica;
  readonly #nowMs: () => number;
  readonly #ledgerWriter: LedgerWriter;
  readonly #rowWriter: RowWriter;
  readonly #news: NodeNews;
  readonly sent: SentMessages;
  readonly syncTimes = new SyncTimes();
  #lastReport = '';

  /** `nowMs` returns simulated time, `watchedMs` is elapsed real time, and `takeOrder` numbers client requests. */
  constructor(
    ledger: Ledger,
    replica: Replica,
    rows: ClusterRows,
    nowMs: () => number,
    watchedMs: number,
    takeOrder: () => number,
  ) {
    this.clientNews = new ClientNews(replica, takeOrder, false);
    this.#replica = replica;
    this.#nowMs = nowMs;
    const describe = (entry: Parameters<typeof describeEntry>[0]) => describeEntry(entry, false);
    this.#ledgerWriter = new LedgerWriter(ledger, replica.raftState, nowMs, describe);
    this.#rowWriter = new RowWriter(rows);
    this.#news = new NodeNews(nowMs);
    this.sent = new SentMessages(watchedMs);
  }

  /** Records the I/O that the replica requested, and returns the events to report. Call before performing that I/O. */
  turnTaken(effects: Effects): readonly NodeEvent[] {
    this.#ledgerWriter.turnTaken(this.#replica, effects);
    for (const { request, outcome } of effects.answers)
      this.clientNews.requests.end(request, outcome);
    return this.#news.take(this.#replica.raftState, effects);
  }

  writeRow(): void {
    this.#rowWriter.write(this.#replica.raftState);
  }

  report(clients: number, isStopped = false): NodeReport {
    const { store, sessions } = this.#replica.machine;
    const counts = {
      keys: store.size,
      usedBytes: store.usedBytes,
      clients,
      sessions: sessions.size,
      syncMsP99: this.syncTimes.p99Ms,
    };
    return toNodeReport(this.#replica.raftState, counts, this.#nowMs(), isStopped);
  }

  /** Returns the node's status, or null if it has not changed since the last call. */
  takeReport(clients: number, isStopped = false): NodeReport | null {
    const report = this.report(clients, isStopped);
    const text = JSON.stringify(report);
    if (text === this.#lastReport) return null;
    this.#lastReport = text;
    return report;
  }
}
