/**
 * The cluster of a lesson in this process. A step that begins again gets a new cluster, so this
 * holds the current one. It keeps what the student does apart from what the program does.
 */

import { LetoError, toErrorData } from '../../../../core/base/index.js';
import {
  type AnswerTo,
  type ClientLine,
  type ClusterHandle,
  type ClusterView,
  commandLineOf,
  type Intent,
  type Question,
  type Telemetry,
} from '../../../../core/control/index.js';
import { ControlServer, type LocalCluster } from '../../../../engines/cluster/index.js';
import type { LessonSettings, StudentAction } from '../../../../screens/lesson/index.js';
import { type LineReply, lastReplyText, lineReplyOf } from '../../../../screens/picture/index.js';
import type { ProcessShutdown } from '../../shell/process-shutdown.js';
import { startLocalCluster } from '../start-local-cluster.js';
import { repliesToLine } from '../verbs/send-command-to-node.js';

/** The ports that a student can rely on, as those of `up`. */
const fixedPort = 5379;
/** The number of deeds that wait for the lesson to look at them. */
const studentActionsMax = 1000;

interface StageOptions {
  readonly name: string;
  /** The port of n1 that the user has chosen. */
  readonly port?: number | undefined;
  /** Without `port`: true for the ports that `up` uses, unless they are taken; otherwise any free ones. */
  readonly usesFixedPorts: boolean;
  /** True when the messages between the nodes are shown, which nodes then report. */
  readonly isWatched: boolean;
}

export class LessonHost implements ClusterHandle {
  readonly #options: StageOptions;
  readonly #shutdown: ProcessShutdown;
  readonly #renewalListeners = new Set<() => void>();
  readonly #ownIntents = new WeakSet<Intent>();
  #deeds: StudentAction[] = [];
  #control: ControlServer | null = null;
  #renewal: Promise<void> = Promise.resolve();
  #cluster: LocalCluster | null = null;

  constructor(options: StageOptions, shutdown: ProcessShutdown) {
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
   * Starts a cluster in place of the one that runs, and resolves when it is ready.
   * @throws {LetoError} as `startCluster` does; LETO_CLUSTER_RUNNING when the name is taken
   */
  renew(settings: LessonSettings): Promise<void> {
    // A student may want another lesson while the cluster of the last one still starts.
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
    this.#deeds = [];
    // Nodes report their messages only while they are watched, and the screen opens later.
    if (this.#options.isWatched) cluster.watch(() => {});
    cluster.onIntent((intent, given) => this.#record(intent, given));
    for (const listener of this.#renewalListeners) listener();
    this.#control.onSent((deed) => this.#addStudentAction(deed));
    await this.#control.serve(cluster);
    // In stopped time, the lesson plays the first election itself.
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

  /** Carries out an intent of the lesson; those of anybody else are the student's. */
  async dispatchForLesson(intent: Intent): Promise<readonly string[]> {
    const own = { ...intent };
    this.#ownIntents.add(own);
    return this.cluster.dispatch(own);
  }

  #addStudentAction(deed: StudentAction): void {
    if (this.#deeds.length < studentActionsMax) this.#deeds.push(deed);
  }

  takeStudentActions(): readonly StudentAction[] {
    const deeds = this.#deeds;
    this.#deeds = [];
    return deeds;
  }

  watch(listener: (telemetry: Telemetry) => void, onRenewed = () => {}): () => void {
    let stop = this.cluster.watch(listener);
    const goOn = () => {
      stop();
      stop = this.cluster.watch(listener);
      onRenewed();
    };
    this.#renewalListeners.add(goOn);
    return () => {
      this.#renewalListeners.delete(goOn);
      stop();
    };
  }

  /** Sends a line of the student, which is a deed when it is sent and again when it is answered. */
  async sendCommand(line: ClientLine): Promise<LineReply> {
    const { cluster } = this;
    const add = (reply: string | null) => {
      // What an earlier cluster still answers says nothing about the step that began again.
      if (cluster === this.#cluster) this.#addStudentAction({ command: line.text, reply });
    };
    add(null);
    const replies = await repliesToLine(cluster, line, {});
    add(lastReplyText(replies));
    return lineReplyOf(replies);
  }

  /** Closes the cluster, also one that is just starting. */
  async end(): Promise<void> {
    if (!this.#shutdown.signal.aborted) this.#shutdown.request();
    await this.#renewal.catch(() => {});
    await this.#shutdown.stop();
    await this.#control?.release(false);
  }

  async #start(settings: LessonSettings): Promise<LocalCluster> {
    const { name, port, usesFixedPorts } = this.#options;
    if (port !== undefined) return startLocalCluster({ name, port, ...settings });
    try {
      return await startLocalCluster({ name, port: usesFixedPorts ? fixedPort : 0, ...settings });
    } catch (error) {
      if (!usesFixedPorts || toErrorData(error).code !== 'LETO_PORT_TAKEN') throw error;
      return startLocalCluster({ name, port: 0, ...settings });
    }
  }

  #record(intent: Intent, given: Intent): void {
    if (this.#ownIntents.has(given)) return;
    this.#addStudentAction({ command: commandLineOf(intent, this.#options.name), reply: null });
  }
}
