// When a connection closes, a client cannot tell whether an unanswered write took effect. ioredis sends it again.

import { connect } from './connect.js';

const payOnce = `
  if redis.call('SADD', KEYS[1], ARGV[1]) == 1 then redis.call('INCRBY', KEYS[2], ARGV[2]) end`;

function account(pay) {
  const redis = connect();
  return { pay: (id, amount) => pay(redis, id, amount), balance: () => redis.get('balance') };
}

export const wrong = () => account((redis, _id, amount) => redis.incrby('balance', amount));

export const right = () =>
  account((redis, id, amount) => redis.eval(payOnce, 2, 'payments', 'balance', id, amount));
