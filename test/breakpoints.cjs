/**
 * Makes breakpoints in the threads of a cluster usable: `node --require ./test/breakpoints.cjs <test file>`. While one
 * thread is stopped, the other threads of its process are blocked. Otherwise the test would continue without the stopped
 * node and close the cluster, which would terminate that thread.
 *
 * If the process has no debugger yet, the first thread that stops gets an inspector port, and waits there. A debugger
 * that knows nothing of worker threads, such as `node inspect`, can attach to that. `--inspect-port` chooses the port.
 */

const { writeSync } = require('node:fs');
const inspector = require('node:inspector');
const {
  BroadcastChannel,
  getEnvironmentData,
  isMainThread,
  setEnvironmentData,
  threadId,
} = require('node:worker_threads');

/**
 * The other threads wait this much longer after a resume, so that they do not run between two
 * debugger steps.
 */
const stepMsMax = 200;

if (isMainThread) {
  // A cluster's threads do not inherit `--require`.
  const { LETO_THREAD_OPTIONS = '' } = process.env;
  process.env.LETO_THREAD_OPTIONS = `${LETO_THREAD_OPTIONS} --require ${JSON.stringify(__filename)}`;
  if (inspector.url() === undefined) setEnvironmentData('inspectorPort', process.debugPort);
}

const channel = new BroadcastChannel('breakpoints');
channel.unref();
/** Counts this thread's pauses and resumes, so the count is odd while it is paused. */
const changes = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));

channel.onmessage = ({ data: stopper }) => {
  for (;;) {
    const count = Atomics.load(stopper, 0);
    const msMax = count % 2 === 1 ? Number.POSITIVE_INFINITY : stepMsMax;
    if (Atomics.wait(stopper, 0, count, msMax) === 'timed-out') return;
  }
};

function countChange() {
  Atomics.add(changes, 0, 1);
  Atomics.notify(changes, 0);
}

/**
 * Waits for a debugger to attach. If another thread already has the port, Node prints a message and
 * this thread continues.
 */
function waitForDebugger(port) {
  inspector.open(port);
  if (inspector.url() === undefined) return;
  const thread = isMainThread ? 'The main thread' : `Thread ${threadId}`;
  const attach = `node inspect ${new URL(inspector.url()).host}`;
  writeSync(2, `${thread} has stopped. Attach with "${attach}", or from chrome://inspect.\n`);
  inspector.waitForDebugger();
}

// A session in the same thread is called synchronously, before the thread stops.
const session = new inspector.Session();
session.connect();
session.on('Debugger.paused', () => {
  countChange();
  channel.postMessage(changes);
  const port = getEnvironmentData('inspectorPort');
  if (port !== undefined && inspector.url() === undefined) waitForDebugger(port);
});
session.on('Debugger.resumed', countChange);
session.post('Debugger.enable');
