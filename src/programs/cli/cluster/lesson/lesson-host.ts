/**
 * Hosts a lesson's cluster in this process, and replaces it when a step is restarted. Also records the student's
 * actions on the cluster, as distinct from the lesson's own.
 */

import { LetoError, Listeners, toErrorData } from '../../../../core/base/index.ts';
import {
  type AnswerTo,
  type ClientLine,
  type ClusterHandle,
  type ClusterView,
  type Connect,
  commandLineOf,
  type Intent,
  type Question,
  type Telemetry,
} from '../../../../core/control/index.ts';
import { ControlServer, type LocalCluster } from '../../../../engines/cluster/index.ts';
import type { LessonSettings, StudentAction } from '../../../../screens/lesson/index.ts';
import type { ProcessShutdown } from '../../shell/process-shutdown.ts';
import { startLocalCluster } from '../start-local-cluster.ts';
import { connectorOf } from '../verbs/send-command-to-node.ts';
import { reportedConnection } from './reported-connection.ts';

/** The port of n1, the same as for `leto-cluster up`, so that students get predictable ports. */
const fixedPort = 5379;
/** The maximum number of student actions queued for the lesson to check. */
const studentActionsMax = 1000;

interface LessonHostOptions {
  readonly name: string;
  /** The port of n1 that the user has chosen. */
  readonly port?: number | undefined;
  /** If `port` is unset, whether to try the default ports of `leto-cluster up` before taking any free ones. */
  readonly usesFixedPorts: boolean;
  /** True if the UI shows the messages between nodes, so the nodes must report them. */
  readonly isWatched: boolean;
}

export class LessonHost implements ClusterHandle {
  readonly #options: LessonHostOptions;
  readonly #shutdown: ProcessShutdown;
  readonly #renewalListeners = new Listeners();
  readonly #ownIntents = new WeakSet<Intent>();
  #studentActions: StudentAction[] = [];
  #control: ControlServer | null = null;
  #renewal: Promise<void> = Promise.resolve();
  #cluster: LocalCluster | null = null;

  constructor(options: LessonHostOptions, shutdown: ProcessShutdown) {
    this.#options = options;
    this.#shutdown = shutdown;
    shutdown.setTarget({ close: async (how) => this.#cluster?.close(how) });
  }

  /** @throws {LetoError} LETO_CLUSTER_GONE before the first cluster runs */
  get cluster(): LocalCluster {
    if (this.#cluster) return this.#cluster;
    throw new LetoError('LETO_CLUSTER_GONE', 'the cluster of the lesson has not started');
  }

  /**
   * Replaces the running cluster with a new one, and resolves when that is ready.
   * @throws {LetoError} LETO_CLUSTER_RUNNING when the name is taken, or whatever `startCluster` throws
   */
  renew(settings: LessonSettings): Promise<void> {
    // Serialize restarts: a student may pick another lesson while the previous cluster is still starting.
    this.#renewal = this.#renewal.catch(() => {}).then(() => this.#renew(settings));
    return this.#renewal;
  }

  async #renew(settings: LessonSettings): Promise<void> {
    const { name } = this.#options;
    const old = this.#cluster;
    await old?.close({ force: true });
    await this.#control?.release(false);
    this.#control = null;
    this.#control = await ControlServer.claim(name, () => this.#shutdown.request());
    this.#shutdown.signal.throwIfAborted();
    const cluster = await this.#start(settings);
    this.#cluster = cluster;
    this.#studentActions = [];
    // Start watching before the UI opens, because nodes report their messages only while they are watched.
    if (this.#options.isWatched) cluster.watch(() => {});
    cluster.onIntentBegun((intent, given) => this.#record(intent, given, 'begun'));
    cluster.onIntent((intent, given) => this.#record(intent, given, 'done'));
    this.#renewalListeners.emit();
    this.#control.onSent((action) => this.#addStudentAction(action));
    await this.#control.serve(cluster);
    // With the clock stopped, do not wait for a leader: the lesson drives the first election itself.
    if (settings.speed === 0) return;
    await Promise.race([cluster.waitForReady(), this.#shutdown.untilRequested()]);
  }

  view(): ClusterView {
    return this.cluster.view();
  }

  nowMs(): number {
    return this.cluster.nowMs();
  }

  ask<Q extends Question>(question: Q): Promise<AnswerTo<Q>> {
    return this.cluster.ask(question);
  }

  dispatch(intent: Intent): Promise<readonly string[]> {
    return this.cluster.dispatch(intent);
  }

  /** A background write changes the picture, but must not count as doing the step, so it is never reported as done. */
  recordBackgroundWrite({ text }: ClientLine): void {
    this.#addStudentAction({ command: text, reply: null, stage: 'begun' });
  }

  /** Dispatches an intent on behalf of the lesson, so that it is not recorded as a student action. */
  async dispatchForLesson(intent: Intent): Promise<readonly string[]> {
    const own = { ...intent };
    this.#ownIntents.add(own);
    return this.cluster.dispatch(own);
  }

  #addStudentAction(action: StudentAction): void {
    if (this.#studentActions.length < studentActionsMax) this.#studentActions.push(action);
  }

  takeStudentActions(): readonly StudentAction[] {
    return this.#studentActions.splice(0);
  }

  watch(listener: (telemetry: Telemetry) => void, onRenewed = () => {}): () => void {
    let stop = this.cluster.watch(listener);
    const unsubscribe = this.#renewalListeners.subscribe(() => {
      stop();
      stop = this.cluster.watch(listener);
      onRenewed();
    });
    return () => {
      unsubscribe();
      stop();
    };
  }

  /** Connects for the student, whose lines are recorded as actions. */
  readonly connect: Connect = (node, listener) => {
    const { cluster } = this;
    const connect = connectorOf(cluster, {}).bind(null, node);
    return reportedConnection(connect, listener, (action) => {
      // Ignore late replies from a replaced cluster: they do not belong to the restarted step.
      if (cluster === this.#cluster) this.#addStudentAction(action);
    });
  };

  /** Closes the cluster, even if it is still starting. */
  async end(): Promise<void> {
    if (!this.#shutdown.signal.aborted) this.#shutdown.request();
    await this.#renewal.catch(() => {});
    await this.#shutdown.stop();
    await this.#control?.release(false);
  }

  async #start(settings: LessonSettings): Promise<LocalCluster> {
    const { name, port, usesFixedPorts } = this.#options;
    // Back and Repeat replay the lesson on a new cluster, which must elect the same leaders as the one before.
    const fixedSeeds = settings.engine !== 'sentinel';
    const start = (port: number) => startLocalCluster({ name, port, ...settings, fixedSeeds });
    if (port !== undefined) return start(port);
    try {
      return await start(usesFixedPorts ? fixedPort : 0);
    } catch (error) {
      if (!usesFixedPorts || toErrorData(error).code !== 'LETO_PORT_TAKEN') throw error;
      return start(0);
    }
  }

  #record(intent: Intent, given: Intent, stage: 'begun' | 'done'): void {
    if (this.#ownIntents.has(given)) return;
    const command = commandLineOf(intent, this.#options.name);
    this.#addStudentAction({ command, reply: null, stage });
  }
}
