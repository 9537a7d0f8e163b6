/**
 * Kills a process when its owner has exited. The runner owns the process of a test file, which owns
 * all the others. Every Node process under the runner loads this file, because a cluster started
 * with `up -d` leaves its process group, so group signals do not reach it.
 */

const pollIntervalMs = 250;
const owner = Number(process.env.TEST_OWNER_PID);

if (owner && require('node:worker_threads').isMainThread) {
  setInterval(() => {
    try {
      process.kill(owner, 0);
    } catch (error) {
      if (error.code === 'ESRCH') process.kill(process.pid, 'SIGKILL');
    }
  }, pollIntervalMs).unref();
}
