/** Gives a cluster its name on this machine: a control socket and a record in the home folder (home.ts). */

import { rm } from 'node:fs/promises';
import { LetoError } from '../../../core/base/index.ts';
import { commandLineFor, type HostedCluster } from '../../../core/control/index.ts';
import { deleteAtExit, keepAtExit } from '../../../node/platform/index.ts';
import type { SentLine } from './control-protocol.ts';
import { ControlSocket } from './control-socket.ts';
import {
  checkHomeVersion,
  clusterHome,
  forgetCluster,
  isClusterRunning,
  makeClusterHome,
  readHomeRecord,
  socketPath,
  stoppedDataDirOf,
  testMarkPath,
  writeHomeRecord,
  writeTestMark,
} from './home.ts';

/**
 * The control socket of a cluster. It is bound before the cluster starts, so two clusters cannot run under the same
 * name. Requests wait until `serve` is called.
 */
export class ControlServer {
  readonly #name: string;
  readonly #socket: ControlSocket;
  /** The data folder of an earlier, now stopped cluster that had the same name. Null if there is none. */
  #stoppedDataDir: string | null = null;
  #belongsToTest = false;

  private constructor(name: string, onDown: () => void) {
    this.#name = name;
    this.#socket = new ControlSocket(onDown);
  }

  /**
   * Claims the socket. `onDown` is called when a client asks to stop the cluster; that client waits
   * until `release` closes its connection.
   * @throws {LetoError} LETO_CLUSTER_RUNNING when a cluster of this name is running already,
   * LETO_CLUSTER_UNREACHABLE when one may be, LETO_DATA_UNWRITABLE, LETO_BAD_OPTION when the path is too long,
   * LETO_DATA_FOREIGN when a newer build has a cluster of this name
   */
  static async claim(name: string, onDown: () => void): Promise<ControlServer> {
    const path = socketPath(name);
    await checkHomeVersion(name);
    await makeClusterHome(name);
    const server = new ControlServer(name, onDown);
    if (!(await server.#socket.listen(path))) {
      if (await isClusterRunning(name)) throw alreadyRunning(name);
      await rm(path, { force: true });
      if (!(await server.#socket.listen(path))) throw alreadyRunning(name);
    }
    await rm(testMarkPath(name), { force: true });
    server.#stoppedDataDir = stoppedDataDirOf(await readHomeRecord(name));
    return server;
  }

  /** Sets a listener for the commands and replies of `leto-cluster send`, so a lesson sees what the student ran. */
  onSent(listener: (line: SentLine) => void): void {
    this.#socket.onSent(listener);
  }

  /**
   * Marks the cluster as that of a test, which `down --all` leaves alone. The process may then end without `release`,
   * and leaves no trace of the cluster in the home folder.
   * @throws {LetoError} LETO_DATA_UNWRITABLE
   */
  async giveToTest(): Promise<void> {
    this.#belongsToTest = true;
    this.#socket.unref();
    for (const path of this.#leftovers) deleteAtExit(path);
    await writeTestMark(this.#name);
  }

  get #leftovers(): string[] {
    const paths = this.#stoppedDataDir === null ? [clusterHome] : [socketPath, testMarkPath];
    return paths.map((pathOf) => pathOf(this.#name));
  }

  /** Starts to answer requests. */
  async serve(cluster: HostedCluster): Promise<void> {
    const { dataDir, isTemporary } = cluster;
    const stoppedDataDir = isTemporary ? this.#stoppedDataDir : null;
    // Nobody could restore a stopped cluster's record if the process ends without `release`.
    if (!this.#belongsToTest || this.#stoppedDataDir === null)
      await writeHomeRecord(this.#name, { pid: process.pid, dataDir, isTemporary, stoppedDataDir });
    this.#socket.serve(cluster);
  }

  /**
   * Closes all connections. With `keepsData`, home.json keeps pointing to this cluster's data. Otherwise it reverts to
   * the stopped cluster that had this name before, or is deleted.
   */
  release(keepsData: boolean): Promise<void> {
    return this.#socket.close(async () => {
      for (const path of this.#leftovers) keepAtExit(path);
      if (this.#belongsToTest) await rm(testMarkPath(this.#name), { force: true });
      if (!keepsData) await this.#restoreHome();
    });
  }

  async #restoreHome(): Promise<void> {
    const dataDir = this.#stoppedDataDir;
    if (dataDir === null) await forgetCluster(this.#name);
    else await writeHomeRecord(this.#name, { pid: process.pid, dataDir, isTemporary: false });
  }
}

function alreadyRunning(name: string): LetoError {
  const down = commandLineFor(name, 'down');
  const message = `a cluster named ${name} is already running; choose another --name, or stop it with: ${down}`;
  return new LetoError('LETO_CLUSTER_RUNNING', message);
}
