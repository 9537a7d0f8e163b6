// One scenario for each application, in which nothing aims a fault: `explore` tries them all. Each runs an ordinary operation,
// and then checks what the application's users would expect.

import { fork } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { disconnectAll } from './apps/connect.js';
import { cluster } from './cluster.js';
import { version } from './start.js';

const options = process.env.LONG_FAULTS ? { outageMs: 2500, hangMs: 3000 } : {};
const poll = (read) => expect.poll(read, { timeout: 5000 });

function explore(name, scenario) {
  const start = async () => (await import(`./apps/${name}.js`))[version]();
  test(name, () =>
    cluster.explore(async ({ url, underFaults }) => {
      process.env.REDIS_URL = url;
      try {
        await scenario(start, underFaults);
      } finally {
        disconnectAll();
      }
    }, options),
  );
}

/** The application may fail an operation, but must work again afterwards. */
const recovers = (method) => async (start, underFaults) => {
  const app = await start();
  await underFaults(() => app[method]('guest'));
  await poll(() => app[method]('guest')).toBeTruthy();
};

const endsInTime = (method) => async (start, underFaults) => {
  const app = await start();
  const { value } = await underFaults(() => Promise.race([app[method](), sleep(2500, 'late')]));
  expect(value).not.toBe('late');
};

/** Keeps sending, because a message is lost until the subscriber is back. */
const untilHeard = (sender, receiver, text) =>
  poll(() => sender.send(text).then(() => receiver.received)).toContain(text);

async function chats(start, underFaults) {
  const app = await start();
  await underFaults(() => app.send('first'));
  await untilHeard(app, app, 'second');
  await app.send('third');
  await untilHeard(app, app, 'last');
  expect(app.received.filter((text) => text === 'third')).toHaveLength(1);
}

async function doesEachJob(start, underFaults) {
  const app = await start();
  const added = await underFaults(() => app.add('first'));
  if (added.status === 'fulfilled') await poll(() => app.done).toContain('first');
}

explore('applied-twice', async (start, underFaults) => {
  const app = await start();
  const paid = await underFaults(() => app.pay('payment-1', 10));
  if (paid.status === 'fulfilled') expect(await app.balance()).toBe('10');
});

explore('broken-handshake', async (start, underFaults) => {
  let app;
  await underFaults(async () => {
    app = await start();
    await app.count();
  });
  await poll(() => app.count()).toBeTruthy();
});

explore('created-once', async (start, underFaults) => {
  const app = await start();
  await underFaults(() => app.add('first'));
  await app.add('second');
  expect(await app.take()).not.toBeNull();
});

explore('dead-worker-loop', async (start, underFaults) => {
  const app = await start();
  await underFaults(() => app.add('first'));
  await poll(() => app.add('second').then(() => app.done)).toContain('second');
});

explore('demoted-primary', recovers('save'));
explore('doubled-listener', chats);

explore('error-as-answer', async (start, underFaults) => {
  const app = await start();
  await app.logIn('guest');
  expect((await underFaults(() => app.visit('guest'))).value).not.toBe(401);
});

explore('expired-lock', async (start, underFaults) => {
  const [first, second] = [await start(), await start()];
  await first.mayRunJobs();
  const mayRun = await underFaults(() => Promise.all([second.mayRunJobs(), first.mayRunJobs()]));
  expect(mayRun.value).not.toEqual([true, true]);
});

explore('failed-start', recovers('count'));

explore('false-health', async (start, underFaults) => {
  const app = await start();
  await underFaults(() => app.save());
  expect(await app.isHealthy()).toBe(await app.save());
});

explore('gives-up', recovers('count'));

explore('half-done-update', async (start, underFaults) => {
  const app = await start();
  await underFaults(() => app.isAllowed('guest'));
  await poll(() => app.isAllowed('guest')).toBe(false);
  await poll(() => app.isAllowed('guest')).toBe(true);
});

explore('hanging-request', endsInTime('price'));
explore('hanging-shutdown', endsInTime('stop'));

explore('ignored-error', async (start, underFaults) => {
  const app = await start();
  const saved = await underFaults(() => app.save(['apples', 'pears']));
  if (saved.value === 'saved') expect(await cluster.client().scard('items')).toBe(2);
});

explore('late-reply', async (start, underFaults) => {
  const app = await start();
  await underFaults(() => app.add('apples', 1));
  expect(await app.add('pears', 50).catch(() => 'failed')).not.toBe('1');
});

explore('lost-job', doesEachJob);

explore('lost-write', async (start, underFaults) => {
  const app = await start();
  const confirmed = await underFaults(() => app.order('order-1'));
  if (confirmed.value) expect(await app.has('order-1')).toBe(true);
});

explore('missed-message', async (start, underFaults) => {
  const app = await start();
  await app.price();
  const changed = await underFaults(() => app.setPrice(12));
  if (changed.status === 'fulfilled') await poll(() => app.price()).toBe('12');
});

explore('no-resubscribe', chats);

explore('retry-storm', async (start, underFaults) => {
  const started = await underFaults(start);
  expect(started.value?.log.length ?? 0).toBeLessThan(20);
});

explore('script-loaded-once', recovers('count'));

explore('setting-lost', async (start, underFaults) => {
  const app = await start();
  const visit = () => app.logIn('guest').then(() => app.logOut('guest'));
  await underFaults(visit);
  app.ended.length = 0;
  await poll(() => visit().then(() => app.ended)).toContain('guest');
});

explore('silent-connection', chats);
explore('still-loading', recovers('price'));

explore('stranded-publisher', async (start, underFaults) => {
  const older = await start();
  await underFaults(() => older.send('first'));
  await untilHeard(older, await start(), 'second');
});

explore('unhandled-error', async (_, underFaults) => {
  using app = fork(new URL('apps/unhandled-error.js', import.meta.url), [version], {
    silent: true,
  });
  const exit = once(app, 'exit').then(() => ['the process has ended']);
  const ping = () => {
    app.send('ping', () => {});
    return Promise.race([once(app, 'message'), exit]);
  };
  await once(app, 'message');
  await underFaults(ping);
  expect(await ping()).toContain('PONG');
});
