// While Redis reads its data from disk, it answers LOADING. The application expects only failures of the connection.

import { connect } from './connect.js';

function shop(isOutage) {
  const cache = connect();
  const priceFromDatabase = () => 10;
  const missIfOutage = (error) => (isOutage(error) ? null : Promise.reject(error));
  return {
    price: async () => (await cache.get('price').catch(missIfOutage)) ?? priceFromDatabase(),
  };
}

export const wrong = () => shop(({ name }) => name !== 'ReplyError');

export const right = () =>
  shop(({ name, message }) => name !== 'ReplyError' || message.startsWith('LOADING'));
