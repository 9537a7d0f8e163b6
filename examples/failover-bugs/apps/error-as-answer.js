// A failed lookup is treated like a missing key, so an outage logs everybody out.

import { connect } from './connect.js';

function site(statusOnError) {
  const redis = connect({ maxRetriesPerRequest: 1 });
  return {
    logIn: (user) => redis.set(`session:${user}`, 1),
    visit: (user) =>
      redis.get(`session:${user}`).then(
        (session) => (session ? 200 : 401),
        () => statusOnError,
      ),
  };
}

export const wrong = () => site(401);

export const right = () => site(503);
