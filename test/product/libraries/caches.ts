/** Tests of cache and key-value libraries: a stored value stays until it expires or is deleted. */

import assert from 'node:assert/strict';
import KeyvRedis from '@keyv/redis';
import { createCache } from 'cache-manager';
import { Keyv } from 'keyv';
import { createStorage } from 'unstorage';
import redisDriver from 'unstorage/drivers/redis';
import { atEnd, type CleanupScope } from '../../helpers/resources.ts';
import { host, type Program, type Target, urlOf } from './target.ts';

const shortMs = 30;

function openKeyv(t: CleanupScope, target: Target, namespace: string): Keyv {
  const keyv = new Keyv({ store: new KeyvRedis(urlOf(target)), namespace });
  atEnd(t, () => keyv.disconnect());
  return keyv;
}

async function until(condition: () => Promise<boolean>): Promise<void> {
  while (!(await condition())) await new Promise((resolve) => setTimeout(resolve, 5));
}

export const keyv: Program = async (t, target) => {
  const [users, others] = [openKeyv(t, target, 'users'), openKeyv(t, target, 'others')];
  await users.set('alice', { age: 40 });
  await others.set('alice', 'another');
  const open = ['bob', 'carol'].map((name, age) => users.set(name, { age }));
  await target.killLeader();
  await Promise.all(open);
  assert.deepEqual(await users.get(['alice', 'bob', 'carol']), [
    { age: 40 },
    { age: 0 },
    { age: 1 },
  ]);
  await users.set('short', 1, shortMs);
  await until(async () => !(await users.has('short')));
  const names: unknown[] = [];
  for await (const [name] of users.iterator()) names.push(name);
  assert.deepEqual(names.sort(), ['alice', 'bob', 'carol']);
  assert.equal(await users.delete('bob'), true);
  await users.clear();
  assert.equal(await users.get('alice'), undefined);
  assert.equal(await others.get('alice'), 'another');
};

export const cacheManager: Program = async (t, target) => {
  const cache = createCache({ stores: [openKeyv(t, target, 'pages')] });
  let renderCount = 0;
  const page = () =>
    cache.wrap('home', async () => {
      renderCount += 1;
      return `home ${renderCount}`;
    });
  assert.deepEqual([await page(), await page()], ['home 1', 'home 1']);
  await target.killLeader();
  assert.equal(await page(), 'home 1');
  await cache.mset([
    { key: 'a', value: 1 },
    { key: 'b', value: 2, ttl: shortMs },
  ]);
  await until(async () => (await cache.get('b')) === undefined);
  assert.deepEqual(await cache.mget(['a', 'b']), [1, undefined]);
  await cache.del('home');
  assert.equal(await page(), 'home 2');
  await cache.clear();
  assert.equal(await cache.get('a'), undefined);
};

export const unstorage: Program = async (t, target) => {
  const driver = redisDriver({ base: 'files', host, port: target.port });
  const storage = createStorage({ driver });
  atEnd(t, () => storage.dispose());
  await storage.setItem('notes:a', { text: 'first' });
  const open = storage.setItem('notes:b', { text: 'second' });
  await target.killLeader();
  await open;
  await storage.setItemRaw('picture', Buffer.from([0, 255]));
  assert.deepEqual((await storage.getKeys('notes')).sort(), ['notes:a', 'notes:b']);
  assert.deepEqual(await storage.getItem('notes:b'), { text: 'second' });
  assert.equal(await storage.hasItem('notes:c'), false);
  await storage.removeItem('notes:a');
  assert.deepEqual((await storage.getKeys()).sort(), ['notes:b', 'picture']);
  await storage.clear();
  assert.deepEqual(await storage.getKeys(), []);
};
