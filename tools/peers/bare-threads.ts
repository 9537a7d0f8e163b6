/**
 * A lower bound for startup time: one thread per node that only listens on a port, plus one thread
 * that opens a LevelDB database for each node.
 */

import { once } from 'node:events';
import { createRequire } from 'node:module';
import { Worker } from 'node:worker_threads';

const listen = `
  const { parentPort } = require('node:worker_threads');
  require('node:net').createServer().listen(0, '127.0.0.1', () => parentPort.postMessage('ready'));`;

const openDatabases = `
  const { parentPort, workerData: { level, folder, nodes } } = require('node:worker_threads');
  const { Level } = require(level);
  const write = (_, at) => new Level(folder + '/' + at).put('key', 'value', { sync: true });
  Promise.all(Array.from({ length: nodes }, write)).then(() => parentPort.postMessage('ready'));`;

const level = createRequire(import.meta.url).resolve('level');

export async function startBareThreads(nodes: number, folder: string) {
  const threads = [openDatabases, ...Array.from({ length: nodes }, () => listen)].map(
    (code) => new Worker(code, { eval: true, workerData: { level, folder, nodes } }),
  );
  await Promise.all(threads.map((thread) => once(thread, 'message')));
  return { close: () => Promise.all(threads.map((thread) => thread.terminate())) };
}
