/** Tests web sessions: a user stays logged in through a failover. */

import assert from 'node:assert/strict';
import { RedisStore } from 'connect-redis';
import express from 'express';
import session from 'express-session';
import { connectNodeRedis, type Program, serve } from './target.ts';

declare module 'express-session' {
  interface SessionData {
    user: string;
    views: number;
  }
}

export const connectRedis: Program = async (t, target) => {
  const client = await connectNodeRedis(t, target);
  const app = express();
  const store = new RedisStore({ client });
  app.use(session({ store, secret: 'a test', resave: false, saveUninitialized: false }));
  app.get('/login/:user', (request, response) => {
    request.session.user = request.params.user;
    response.send('welcome');
  });
  app.get('/', (request, response) => {
    request.session.views = (request.session.views ?? 0) + 1;
    response.json({ user: request.session.user, views: request.session.views });
  });
  app.get('/logout', (request, response) => {
    request.session.destroy(() => response.send('bye'));
  });
  const url = await serve(t, app);
  const login = await fetch(`${url}/login/alice`);
  const headers = { cookie: login.headers.get('set-cookie')?.split(';')[0] ?? '' };
  const visit = async () => (await fetch(url, { headers })).json();
  assert.deepEqual(await visit(), { user: 'alice', views: 1 });
  await target.killLeader();
  assert.deepEqual(await visit(), { user: 'alice', views: 2 });
  assert.deepEqual(await visit(), { user: 'alice', views: 3 });
  assert.equal(await new Promise((resolve) => store.length?.((_, length) => resolve(length))), 1);
  await fetch(`${url}/logout`, { headers });
  assert.deepEqual(await visit(), { views: 1 });
};
