/**
 * Closes the resources that a test opens when that test ends, so that a failing test does not keep
 * its process alive. test/product/style/resources.slow.test.ts finds resources opened without these
 * helpers.
 */

import { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import type { Server, Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after } from 'node:test';
import type { MessageChannel, Worker } from 'node:worker_threads';

/** Anything that can register cleanup functions, such as a test context. */
export interface CleanupScope {
  after(end: () => Promise<unknown>): void;
}

const cleanupsByScope = new WeakMap<CleanupScope, (() => unknown)[]>();

/** Registers `end` to run after the test. Unlike with `t.after`, the functions run in reverse order of registration. */
export function atEnd(t: CleanupScope, end: () => unknown): void {
  const known = cleanupsByScope.get(t);
  if (known) {
    known.unshift(end);
    return;
  }
  const ends = [end];
  cleanupsByScope.set(t, ends);
  t.after(async () => {
    for (let each = ends.shift(); each; each = ends.shift()) await each();
  });
}

type Resource =
  | Server
  | Socket
  | ChildProcess
  | Worker
  | MessageChannel
  | { disconnect(): unknown }
  | { close(): unknown };

/**
 * Returns `resource`, and closes it when the test ends, whether it passes or fails. If `resource` is a promise that
 * rejects, nothing is closed.
 *
 * @example const server = endWithTest(t, createServer());
 */
export function endWithTest<R extends Resource | PromiseLike<Resource>>(
  t: CleanupScope,
  resource: R,
): R {
  if ('then' in resource) {
    atEnd(t, () => resource.then(close, () => {}));
    return resource;
  }
  const sockets = new Set<Socket>();
  if (isServer(resource)) {
    resource.on('connection', (socket: Socket) => {
      sockets.add(socket);
      socket.once('close', () => sockets.delete(socket));
    });
  }
  atEnd(t, async () => {
    for (const socket of sockets) socket.destroy();
    await close(resource);
  });
  return resource;
}

/** Collects cleanup functions until `run` is called, for programs that have no test context. */
export class Cleanups implements CleanupScope {
  readonly #ends: (() => Promise<unknown>)[] = [];

  after(end: () => Promise<unknown>): void {
    this.#ends.push(end);
  }

  async run(): Promise<void> {
    for (let end = this.#ends.shift(); end; end = this.#ends.shift()) await end();
  }
}

/**
 * Returns a cleanup scope that ends after the whole test file, for resources shared by its tests.
 * Call it at the top level of the file: inside a hook, the cleanup would run when that hook ends.
 */
export function fileScope(): CleanupScope {
  const cleanups = new Cleanups();
  after(() => cleanups.run());
  return cleanups;
}

/** Creates a folder that is removed when the test ends. */
export function temporaryFolder(t: CleanupScope, name = 'test', parent = tmpdir()): string {
  const folder = mkdtempSync(join(parent, `leto-${name}-`));
  // Retry the removal, because Windows keeps the files of a killed process locked for a short time.
  atEnd(t, () => rm(folder, { recursive: true, force: true, maxRetries: 5 }));
  return folder;
}

async function close(resource: Resource): Promise<void> {
  if (isServer(resource)) {
    if (resource.listening) resource.close();
  } else if (resource instanceof ChildProcess) {
    const hasEnded = resource.exitCode !== null || resource.signalCode !== null;
    if (!hasEnded && resource.kill('SIGKILL')) await once(resource, 'exit');
  } else if ('destroy' in resource) {
    resource.destroy();
  } else if ('terminate' in resource) {
    await resource.terminate();
  } else if ('port1' in resource) {
    resource.port1.close();
    resource.port2.close();
  } else if ('disconnect' in resource) {
    resource.disconnect();
  } else {
    await resource.close();
  }
}

function isServer(resource: Resource): resource is Server {
  return 'listen' in resource;
}
