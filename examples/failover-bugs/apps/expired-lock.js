// A lock expires during an outage. Its holder renews it without looking, and goes on as if it still had it.

import { connect } from './connect.js';

const leaseMs = 1000;
const renewOwn = `
  if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('PEXPIRE', KEYS[1], ARGV[2]) end`;

function scheduler(renew) {
  const redis = connect();
  const id = String(Math.random());
  let isLeader = false;
  const acquire = () => redis.set('leader', id, 'PX', leaseMs, 'NX');
  async function mayRunJobs() {
    isLeader = Boolean(await (isLeader ? renew(redis, id) : acquire()));
    return isLeader;
  }
  return { mayRunJobs };
}

export const wrong = () => scheduler((redis) => redis.pexpire('leader', leaseMs).then(() => true));

export const right = () => scheduler((redis, id) => redis.eval(renewOwn, 1, 'leader', id, leaseMs));
