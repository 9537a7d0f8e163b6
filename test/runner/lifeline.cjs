/**
 * Ends a process when its owner is gone: the runner owns the process of a test file, and that owns all
 * others. Every Node process below the runner loads this, since a cluster of `up -d` has left its process
 * group and no signal reaches it.
 */

const lookIntervalMs = 250;
const owner = Number(process.env.TEST_OWNER_PID);

if (owner && require('node:worker_threads').isMainThread) {
  setInterval(() => {
    try {
      process.kill(owner, 0);
    } catch (error) {
      if (error.code === 'ESRCH') process.kill(process.pid, 'SIGKILL');
    }
  }, lookIntervalMs).unref();
}
