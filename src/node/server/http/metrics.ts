/**
 * The metrics of a node for Prometheus (`GET /metrics`). docs/operating/deploy.md lists them, and a test keeps the
 * list up to date. INFO shows the same numbers, from the same places.
 */

import type { Histogram, Registry } from 'prom-client';
import { hasSlowDisk } from '../../../core/raft/index.ts';
import type { Answer } from '../../../core/replica/index.ts';
import type { NodeContext } from '../node-context.ts';
import type { NodeRequest } from '../node-request.ts';
import type { HttpModules } from './load-http.ts';

/** The bucket bounds of the latency histograms, in seconds. */
const durationBuckets = [
  ...[0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05],
  ...[0.1, 0.25, 0.5, 1, 2.5, 5, 10],
];

interface Reading {
  readonly name: string;
  readonly help: string;
  readonly read: (node: NodeContext) => number;
}

/** The metrics read on each scrape. Names that end in `_total` are counters, which reset when the node restarts. */
const readings: readonly Reading[] = [
  {
    name: 'leto_raft_term',
    help: 'The current term.',
    read: ({ replica }) => replica.raftState.currentTerm,
  },
  {
    name: 'leto_raft_is_leader',
    help: '1 on the leader, 0 on other nodes.',
    read: ({ replica }) => Number(replica.raftState.role === 'leader'),
  },
  {
    name: 'leto_raft_has_leader',
    help: '1 when the node knows a leader.',
    read: ({ replica }) => Number(replica.raftState.leaderId !== null),
  },
  {
    name: 'leto_raft_last_log_index',
    help: 'The index of the last entry in the log.',
    read: ({ replica }) => replica.raftState.log.lastIndex,
  },
  {
    name: 'leto_raft_commit_index',
    help: 'The highest index that is known to be committed.',
    read: ({ replica }) => replica.raftState.commitIndex,
  },
  {
    name: 'leto_raft_last_applied',
    help: 'The highest index that the state machine has applied.',
    read: ({ replica }) => replica.raftState.lastApplied,
  },
  {
    name: 'leto_raft_snapshot_index',
    help: 'The last index that the latest snapshot covers.',
    read: ({ replica }) => replica.raftState.snapshot.index,
  },
  {
    name: 'leto_raft_log_bytes',
    help: 'Size of the log entries in memory.',
    read: ({ replica }) => replica.raftState.log.bytes,
  },
  {
    name: 'leto_raft_synced_writes_total',
    help: 'Disk writes; each ends with one sync.',
    read: ({ raftCounters }) => raftCounters.syncedWrites,
  },
  {
    name: 'leto_disk_is_slow',
    help: '1 while the node waits for a disk whose writes take longer than an election timeout.',
    read: ({ replica }) => Number(hasSlowDisk(replica.raftState)),
  },
  {
    name: 'leto_raft_messages_sent_total',
    help: 'Raft messages sent to other nodes.',
    read: ({ raftCounters }) => raftCounters.messagesSent,
  },
  {
    name: 'leto_raft_messages_received_total',
    help: 'Raft messages received from other nodes.',
    read: ({ raftCounters }) => raftCounters.messagesReceived,
  },
  {
    name: 'leto_keys',
    help: 'Keys in the state machine.',
    read: ({ replica }) => replica.machine.keyspace.size,
  },
  {
    name: 'leto_keys_bytes',
    help: 'The estimated memory of all keys and values.',
    read: ({ replica }) => replica.machine.keyspace.usedBytes,
  },
  {
    name: 'leto_clients',
    help: 'Open connections to the RESP port.',
    read: ({ connections }) => connections.size,
  },
  {
    name: 'leto_clients_bytes',
    help: 'Memory used by unanswered requests and unread replies.',
    read: ({ clientMemory }) => clientMemory.bytes,
  },
  {
    name: 'leto_connections_received_total',
    help: 'Connections to the RESP port.',
    read: ({ counters }) => counters.connectionsReceived,
  },
  {
    name: 'leto_connections_rejected_total',
    help: 'Connections to the RESP port that were refused because of the client limit.',
    read: ({ counters }) => counters.connectionsRejected,
  },
  {
    name: 'leto_commands_total',
    help: 'Commands received at the RESP port.',
    read: ({ counters }) => counters.commandsProcessed,
  },
];

export class Metrics {
  readonly #promClient: HttpModules['promClient'];
  readonly #registry: Registry;
  readonly #syncSeconds: Histogram;
  readonly #commandSeconds: Histogram;
  /** The request being timed. Only one is sampled at a time, because reading the clock costs as much as a command. */
  #timed: { readonly request: NodeRequest; readonly startedMs: number } | null = null;

  constructor(node: NodeContext, { promClient }: HttpModules) {
    this.#promClient = promClient;
    this.#registry = new promClient.Registry();
    const registers = [this.#registry];
    for (const reading of readings) this.#add(reading, node);
    const histogram = { buckets: durationBuckets, registers };
    this.#syncSeconds = new promClient.Histogram({
      ...histogram,
      name: 'leto_disk_sync_seconds',
      help: 'Time to write to the log and sync it.',
    });
    this.#commandSeconds = new promClient.Histogram({
      ...histogram,
      name: 'leto_command_seconds',
      help: 'Time to answer a read or write, sampled one command at a time.',
    });
  }

  #add({ name, help, read }: Reading, node: NodeContext): void {
    const { Counter, Gauge } = this.#promClient;
    // A counter cannot be set, only reset and increased, which works for a gauge too.
    const collect = (): void => {
      metric.reset();
      metric.inc(read(node));
    };
    const options = { name, help, registers: [this.#registry], collect };
    const metric = name.endsWith('_total') ? new Counter(options) : new Gauge(options);
  }

  observeSync(ms: number): void {
    this.#syncSeconds.observe(ms / 1000);
  }

  /** Starts timing a request for the latency histogram, unless one is already being timed. Call for every request. */
  requestSubmitted(request: NodeRequest): void {
    this.#timed ??= { request, startedMs: performance.now() };
  }

  requestsAnswered(answers: readonly Answer[]): void {
    if (!this.#timed || answers.every(({ request }) => request !== this.#timed?.request)) return;
    this.#commandSeconds.observe((performance.now() - this.#timed.startedMs) / 1000);
    this.#timed = null;
  }

  /**
   * Returns all metrics in the Prometheus text format. Process metrics are collected only from the first call on,
   * because collecting them wakes the process ten times a second.
   */
  text(): Promise<string> {
    if (!this.#registry.getSingleMetric('process_cpu_seconds_total')) {
      this.#promClient.collectDefaultMetrics({ register: this.#registry });
    }
    return this.#registry.metrics();
  }
}
