// A Redis without persistence comes back empty, and lacks what the application created when it started.

import { connect } from './connect.js';

async function events(onError) {
  const redis = connect();
  const createGroup = () => redis.xgroup('CREATE', 'events', 'workers', 0, 'MKSTREAM');
  const read = () => redis.xreadgroup('GROUP', 'workers', 'one', 'STREAMS', 'events', '>');
  await createGroup();
  return {
    add: (text) => redis.xadd('events', '*', 'text', text),
    take: () => read().catch((error) => onError(error, createGroup).then(read)),
  };
}

export const wrong = () => events((error) => Promise.reject(error));

export const right = () =>
  events((error, createGroup) =>
    error.message.startsWith('NOGROUP') ? createGroup() : Promise.reject(error),
  );
