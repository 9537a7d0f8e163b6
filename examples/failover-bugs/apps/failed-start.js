// The application keeps the promise of its first connection, even if that was rejected.

import { connect } from './connect.js';

function counter({ forgetsFailure }) {
  const redis = connect({ lazyConnect: true });
  let connected = null;
  async function count() {
    connected ??= redis.status === 'wait' ? redis.connect() : redis.ping();
    await connected.catch((error) => {
      if (forgetsFailure) connected = null;
      throw error;
    });
    return redis.incr('visits');
  }
  return { count };
}

export const wrong = () => counter({ forgetsFailure: false });

export const right = () => counter({ forgetsFailure: true });
