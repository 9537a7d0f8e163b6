// A pipeline resolves even if Redis has refused its commands, as it does when it is read-only or out of memory.

import { connect } from './connect.js';

function catalogue(check) {
  const redis = connect();
  const save = (items) => redis.pipeline(items.map((item) => ['sadd', 'items', item])).exec();
  return { save: (items) => save(items).then(check) };
}

export const wrong = () => catalogue(() => 'saved');

export const right = () =>
  catalogue((results) => (results.some(([error]) => error) ? 'failed' : 'saved'));
