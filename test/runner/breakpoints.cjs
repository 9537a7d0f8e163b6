/**
 * Under a debugger, every thread below the runner loads this. While one thread is stopped, it holds the others of its
 * process. Otherwise the test would go on without the stopped node, close the cluster, and so end that thread.
 *
 * With `--inspect-thread`, it also gives the thread that stops an inspector port. A debugger that knows nothing of
 * worker threads, such as `node inspect`, can attach to that.
 */

const { writeSync } = require('node:fs');
const inspector = require('node:inspector');
const { BroadcastChannel, isMainThread, threadId } = require('node:worker_threads');

/** The others wait this much longer, so that they do not run between two steps of the debugger. */
const stepMsMax = 200;

const channel = new BroadcastChannel('breakpoints');
channel.unref();
/** Counts this thread's stops and resumptions, and so is odd while it is stopped. */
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

/** If another thread has the port already, Node says so, and this thread continues. */
function waitForDebugger(address) {
  const [, host = '127.0.0.1', port] = /^(?:(.*):)?(\d+)$/.exec(address);
  inspector.open(Number(port), host);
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
  const address = process.env.TEST_INSPECT_THREAD;
  if (address && inspector.url() === undefined) waitForDebugger(address);
});
session.on('Debugger.resumed', countChange);
session.post('Debugger.enable');
