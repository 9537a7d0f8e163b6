/**
 * Pushes events, log lines and state changes to one client of the control socket, through which other processes manage
 * a running cluster. control-server.ts handles that client's requests.
 */

import type { Socket } from 'node:net';
import type { MessageConnection, NotificationType } from 'vscode-jsonrpc/node';
import type { HostedCluster, Telemetry, WatchLevel } from '../../../core/control/index.ts';
import { type FeedSubscription, methods } from './control-protocol.ts';

/** The number of unread events, lines and changes at which a slow reader is disconnected. */
export const unreadMax = 10_000;

/** Changes of the cluster's state are sent to a subscriber at this interval, or sooner if `batchMax` pile up. */
const batchIntervalMs = 50;
const batchMax = 256;

/** Streams events, log lines and view changes to one client. A new subscription replaces any of the same kind. */
export class ControlFeed {
  readonly #connection: MessageConnection;
  readonly #socket: Socket;
  readonly #unsubscribes = new Map<string, () => void>();
  #unread = 0;
  #batch: Telemetry[] = [];
  #batchTimer: NodeJS.Timeout | undefined;
  #isStreamingChanges = false;
  #addChange: unknown;

  constructor(connection: MessageConnection, socket: Socket) {
    this.#connection = connection;
    this.#socket = socket;
    socket.once('close', () => {
      for (const stop of this.#unsubscribes.values()) stop();
    });
  }

  streamEvents(cluster: HostedCluster): void {
    this.#subscribe(
      'events',
      cluster.onEvent((event) => this.#send(methods().event, event, 1)),
    );
  }

  /** @throws {LetoError} LETO_NO_SUCH_NODE */
  streamLines(cluster: HostedCluster, node: string): void {
    this.#subscribe(
      'lines',
      cluster.onLines(node, (lines) => this.#send(methods().newLines, lines, lines.length)),
    );
  }

  /** Streams changes of the cluster's state in delayed batches, so the caller has time to send the initial state. */
  streamChanges(cluster: HostedCluster): void {
    this.#isStreamingChanges = true;
    this.#watch(cluster, 'heartbeats');
  }

  /** Keeps the changes of the cluster's state until `follow` is called. */
  collectChanges(cluster: HostedCluster): void {
    this.#watch(cluster, 'none');
  }

  follow(cluster: HostedCluster, { isWatching, linesOf }: FeedSubscription): void {
    this.#isStreamingChanges = true;
    this.#watch(cluster, isWatching ? 'heartbeats' : 'none');
    const stops = cluster
      .view()
      .nodes.filter(({ id }) => linesOf.includes(id))
      .map(({ id: node }) =>
        cluster.onLines(node, (lines) =>
          this.#send(methods().nodeLines, { node, lines }, lines.length),
        ),
      );
    this.#subscribe('lines', () => stops.map((stop) => stop()));
  }

  flushChanges(): void {
    clearTimeout(this.#batchTimer);
    this.#batchTimer = undefined;
    if (!this.#isStreamingChanges || this.#batch.length === 0) return;
    this.#send(methods().changed, this.#batch, this.#batch.length);
    this.#batch = [];
  }

  #watch(cluster: HostedCluster, level: WatchLevel): void {
    // Ending the old subscription can itself change the view, and the new one must not get that twice.
    const add = (telemetry: Telemetry) => {
      if (this.#addChange !== add) return;
      this.#batchTimer ??= setTimeout(() => this.flushChanges(), batchIntervalMs).unref();
      if (this.#batch.push(telemetry) >= batchMax) this.flushChanges();
      if (this.#batch.length > unreadMax) this.#socket.destroy();
    };
    this.#addChange = add;
    this.#subscribe('changes', cluster.watch(add, undefined, level));
  }

  #subscribe(kind: string, stop: () => void): void {
    this.#unsubscribes.get(kind)?.();
    this.#unsubscribes.set(kind, stop);
    if (this.#socket.destroyed) stop();
  }

  /** Sends a notification, or disconnects a client that has fallen too far behind. A closed socket is not an error. */
  #send<T>({ method }: NotificationType<T>, params: T, count: number): void {
    this.#unread += count;
    if (this.#unread > unreadMax) this.#socket.destroy();
    if (this.#socket.destroyed) return;
    // vscode-jsonrpc queues messages without limit, so count each as unread until the socket accepts it.
    this.#connection.sendNotification(method, params).then(
      () => {
        this.#unread -= count;
      },
      () => this.#socket.destroy(),
    );
  }
}
