/**
 * The library's deprecated API. These names were published in a release, so they keep working as thin wrappers. Each
 * documents its replacement, and new code must not use them.
 */

import { badOption } from '../../core/base/index.ts';
import type {
  AnswerTo,
  ClusterEvent,
  ClusterView,
  Intent,
  LinesAnswer,
  Question,
  Status,
  Telemetry,
} from '../../core/control/index.ts';
import {
  ControlClient as Client,
  ClusterVerbs,
  clusterHome as clusterHomeOf,
  DiskHandle,
  delay,
  deleteClusterData as deleteData,
  forgetCluster as forget,
  knownClusterNames,
  LocalCluster,
  logPath as logPathOf,
  readHomeRecord as readRecord,
  ControlServer as Server,
  type TestCluster,
} from '../../engines/cluster/index.ts';
import { keepAliveDuring, subscribe } from './open-clusters.ts';
import { unshareName } from './shared-clusters.ts';

/** A change of the view, as `cluster.watch` reports it. */
export type ViewChange =
  | Exclude<Telemetry, { readonly type: 'event' }>
  | (Extract<Telemetry, { readonly type: 'event' }> & {
      /** @deprecated Always 0, because events arrive in order. Use `event.order`. */
      readonly later: number;
    });

export function toViewChange(telemetry: Telemetry): ViewChange {
  return telemetry.type === 'event' ? { ...telemetry, later: 0 } : telemetry;
}

/** How long an `await` that directly follows `loseNextReply()` waits for a command that is already on its way. */
const earlyAwaitMsMax = 1000;

/**
 * In 0.3.0, `loseNextReply()` returned nothing, so a program may await it before sending the command. Such an `await`
 * must not wait forever: if nothing is hit soon, it gets an empty list, and the fault stays armed.
 */
export function allowEarlyAwait(hit: Promise<string[]>): Promise<string[]> {
  let isEarly = false;
  // `await` calls `then` in a microtask, which sets it apart from a program's own call of `then`.
  queueMicrotask(() => {
    isEarly = true;
  });
  setImmediate(() => {
    isEarly = false;
  });
  const hitOrNothing = () =>
    keepAliveDuring(() => Promise.race([hit, delay(earlyAwaitMsMax).then((): string[] => [])]));
  const then: typeof hit.then = (...handlers) => (isEarly ? hitOrNothing() : hit).then(...handlers);
  // `await` would skip the `then` of a promise whose constructor is Promise.
  return Object.assign(Promise.resolve([]), { then, constructor: Object });
}

/** The base class of `Cluster`, which holds its deprecated methods. */
export abstract class DeprecatedMethods extends ClusterVerbs {
  readonly #cluster: TestCluster;

  /** @internal */
  constructor(cluster: TestCluster) {
    super();
    this.#cluster = cluster;
  }

  /** @internal */
  static localClusterOf(cluster: DeprecatedMethods): LocalCluster {
    if (cluster.#cluster instanceof LocalCluster) return cluster.#cluster;
    throw badOption('only a cluster of startCluster can be served');
  }

  abstract waitFor(
    predicate: (view: ClusterView) => boolean,
    options: { readonly timeoutMs: number; readonly what: string },
  ): Promise<void>;

  /** @deprecated Use `waitFor(predicate, { timeoutMs, what })`. */
  waitUntil(
    predicate: (view: ClusterView) => boolean,
    timeoutMs: number,
    what: string,
  ): Promise<void> {
    return this.waitFor(predicate, { timeoutMs, what });
  }

  /** @deprecated Use `for await (const event of cluster.events())`. */
  onEvent(listener: (event: ClusterEvent) => void): () => void {
    return subscribe(this.#cluster, (guarded) => this.#cluster.onEvent(guarded), listener);
  }

  /** @deprecated Use `watch` to see every change, or `waitFor` to wait for one. */
  onChange(listener: () => void): () => void {
    return subscribe(this.#cluster, (guarded) => this.#cluster.board.onChange(guarded), listener);
  }

  /** @deprecated Use `urls`, or `node(id).port`. */
  addresses(): { readonly id: string; readonly host: string; readonly port: number }[] {
    return this.#cluster.board.addresses();
  }

  /** @deprecated Use the method that has the name of `intent.type`, such as `kill`. */
  async dispatch(intent: Intent): Promise<void> {
    await this.carryOut(intent);
  }
}

/** The view of a cluster in another process, kept up to date. */
interface WatchedView {
  view(): ClusterView;
  subscribe(listener: () => void): () => void;
  take(changes: readonly ViewChange[]): void;
}

/** @deprecated Use `connectCluster` to control a cluster in another process. */
class PublicControlClient {
  readonly #client: Client;

  private constructor(client: Client) {
    this.#client = client;
  }

  static async connect(name: string): Promise<PublicControlClient> {
    return new PublicControlClient(await Client.connect(name));
  }

  status(): Promise<Status> {
    return this.#client.status();
  }

  async dispatch(intent: Intent): Promise<void> {
    await this.#client.dispatch(intent);
  }

  waitForReady(timeoutMs: number): Promise<Status> {
    return this.#client.waitForReady(timeoutMs);
  }

  events(listener: (event: ClusterEvent) => void): Promise<readonly ClusterEvent[]> {
    return this.#client.events(listener);
  }

  ask<Q extends Question>(question: Q): Promise<AnswerTo<Q>> {
    return this.#client.ask(question);
  }

  lines(node: string, listener: (lines: readonly string[]) => void): Promise<LinesAnswer> {
    return this.#client.lines(node, listener);
  }

  async watch(): Promise<WatchedView> {
    const remote = await this.#client.watch();
    return {
      view: () => remote.view(),
      subscribe: (listener) => remote.subscribe(() => listener()),
      take: (changes) => remote.apply(changes),
    };
  }

  untilClosed(): Promise<void> {
    return this.#client.untilClosed();
  }

  down(): Promise<void> {
    return this.#client.down();
  }

  close(): void {
    this.#client.close();
  }
}

/** @deprecated Use `startCluster({ name })` for a cluster that other processes control. */
class PublicControlServer {
  readonly #server: Server;

  private constructor(server: Server) {
    this.#server = server;
  }

  static async take(name: string, onDown: () => void): Promise<PublicControlServer> {
    // The caller's own cluster may have taken the name.
    await unshareName(name);
    return new PublicControlServer(await Server.claim(name, onDown));
  }

  serve(cluster: DeprecatedMethods): Promise<void> {
    return this.#server.serve(DeprecatedMethods.localClusterOf(cluster));
  }

  release(keepsRecord: boolean): Promise<void> {
    return this.#server.release(keepsRecord);
  }
}

/** @deprecated Use `startCluster`, which opens the disks of its nodes, and `cluster.disk` for their faults. */
class PublicDiskThread extends DiskHandle {}

// Export the wrappers under their published names. The Public prefix sets them apart from the internal classes.
export {
  PublicControlClient as ControlClient,
  PublicControlServer as ControlServer,
  PublicDiskThread as DiskThread,
};

/** @deprecated Use `leto-cluster destroy`, or start the cluster without `dataDir`. */
const deleteClusterData = (path: string): Promise<void> => deleteData(path);

/** @deprecated Use `leto-cluster destroy`. */
const forgetCluster: (name: string) => Promise<void> = forget;

/** @deprecated Use `leto-cluster ps --json`. */
const knownNames: () => Promise<string[]> = knownClusterNames;

/** @deprecated Use `leto-cluster ps --json`. */
const readHomeRecord: (name: string) => Promise<{
  readonly pid: number;
  readonly dataDir: string;
  readonly isTemporary: boolean;
} | null> = readRecord;

/** @deprecated Use the folder `name` in `LETO_CLUSTER_HOME`, which is `~/.leto-cluster` by default. */
const clusterHome: (name: string) => string = clusterHomeOf;

/** @deprecated Use `leto-cluster events` or `leto-cluster logs`. */
const logPath: (name: string) => string = logPathOf;

export { clusterHome, deleteClusterData, forgetCluster, knownNames, logPath, readHomeRecord };
