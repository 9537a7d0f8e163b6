/**
 * Tests which requests the page's server accepts and rejects. Slow pages are tested in
 * broadcast.test.ts.
 */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { request } from 'node:http';
import { type TestContext, test } from 'node:test';
import { WebSocket } from 'ws';
import { type ControllerState, LessonController } from '../../../src/screens/lesson/index.ts';
import { viewerRequestsMax } from '../../../src/screens/web/classroom.ts';
import { WebServer } from '../../../src/screens/web/index.ts';
import { greetingMsMax } from '../../../src/screens/web/page-connection.ts';
import {
  badTokenCode,
  endedCode,
  otherVersionCode,
  type ServerMessage,
} from '../../../src/screens/web/protocol.ts';
import { viewerAddresses } from '../../../src/screens/web/viewer-addresses.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { watchTimers } from '../../node/runtime/stopped-time.ts';
import { FakeCluster } from '../lesson/fake-cluster.ts';
import { quiz } from '../lesson/quiz.ts';
import { FakeSource } from './fake-source.ts';

interface Served {
  readonly source: FakeSource;
  readonly server: WebServer;
  /** The address without its token. */
  readonly site: URL;
}

async function serve(t: TestContext, lessons?: LessonController): Promise<Served> {
  const source = new FakeSource();
  if (lessons) Object.assign(source, { lessons });
  const started = WebServer.start({ backend: source, host: '127.0.0.1', port: 0 });
  const server = await endWithTest(t, started);
  return { source, server, site: new URL('/', server.address.presenter) };
}

function tokenOf(address: string): string {
  return new URL(address).hash.slice(1);
}

/** A page that collects the messages it receives. */
class FakePage {
  readonly socket: WebSocket;
  readonly messages: ServerMessage[] = [];
  #requests = 0;

  constructor(t: TestContext, { site }: Served, headers: Record<string, string> = {}) {
    this.socket = endWithTest(t, new WebSocket(site.href.replace('http', 'ws'), { headers }));
    // Each pending request adds a listener, and one test floods the server with requests.
    this.socket.setMaxListeners(0);
    this.socket.on('error', () => {});
    this.socket.on('message', (data) => this.messages.push(JSON.parse(String(data))));
  }

  async greet(token: string): Promise<void> {
    if (this.socket.readyState === WebSocket.CONNECTING) await once(this.socket, 'open');
    this.say({ type: 'hello', version: 2, token });
  }

  say(message: object): void {
    this.socket.send(JSON.stringify(message));
  }

  /** Sends a lesson request. Resolves with the error message, or with null on success. */
  async requestLesson(action: object): Promise<string | null> {
    this.#requests += 1;
    const number = this.#requests;
    this.say({ type: 'lesson', number, action });
    const answer = () => this.messages.find((one) => 'number' in one && one.number === number);
    while (!answer()) await once(this.socket, 'message');
    const message = answer();
    return message?.type === 'failure' ? message.error.message : null;
  }

  async sees(predicate: (state: ControllerState) => boolean): Promise<void> {
    const latest = () => this.messages.filter((one) => one.type === 'lessons').slice(-1);
    while (!latest().some(({ lessons }) => predicate(lessons))) await once(this.socket, 'message');
  }

  async received<T extends ServerMessage['type']>(type: T, number?: number) {
    const isWanted = (one: ServerMessage) =>
      one.type === type && (number === undefined || ('number' in one && one.number === number));
    while (!this.messages.some(isWanted)) await once(this.socket, 'message');
    return this.messages.find(isWanted) as Extract<ServerMessage, { readonly type: T }>;
  }
}

async function statusOf(site: URL, method: string, path: string, headers = {}): Promise<unknown> {
  const sent = request(new URL(path, site), { method, headers }).end();
  const [response] = await once(sent, 'response');
  response.resume();
  return response.statusCode;
}

test('the server answers only GET /, and rejects a foreign Host or Origin header with 403', async (t) => {
  const { site } = await serve(t);
  assert.equal(await statusOf(site, 'GET', '/'), 200);
  assert.equal(await statusOf(site, 'GET', '/', { host: `localhost:${site.port}` }), 200);
  assert.equal(await statusOf(site, 'POST', '/'), 405);
  assert.equal(await statusOf(site, 'GET', '/status'), 404);
  assert.equal(await statusOf(site, 'GET', '/', { host: 'rebound.example' }), 403);
  assert.equal(await statusOf(site, 'GET', '/', { origin: 'http://other.example' }), 403);
});

test('a WebSocket connection from another origin is rejected with 403', async (t) => {
  const served = await serve(t);
  const page = new FakePage(t, served, { origin: 'http://other.example' });
  const [, response] = await once(page.socket, 'unexpected-response');
  assert.equal(response.statusCode, 403);
});

test('a connection with an invalid token is closed before any data is sent', async (t) => {
  const served = await serve(t);
  const page = new FakePage(t, served);
  await page.greet(`${tokenOf(served.server.address.presenter)}x`);
  const [code] = await once(page.socket, 'close');
  assert.equal(code, badTokenCode);
  assert.deepEqual(page.messages, []);
});

test('a page with a different protocol version is disconnected with a version error, before its token is checked', async (t) => {
  const page = new FakePage(t, await serve(t));
  await once(page.socket, 'open');
  page.say({ type: 'hello', version: 1 });
  const [code] = await once(page.socket, 'close');
  assert.equal(code, otherVersionCode);
  assert.deepEqual(page.messages, []);
});

test("the presenter's token can change the cluster, and a viewer's token is read-only", async (t) => {
  const served = await serve(t);
  const { presenter, viewer } = served.server.address;
  const page = new FakePage(t, served);
  await page.greet(tokenOf(presenter));
  page.say({ type: 'act', number: 1, line: 'kill leader' });
  assert.deepEqual((await page.received('answer', 1)).answer, ['n1']);
  assert.deepEqual(served.source.actions, [{ type: 'kill', target: 'leader' }]);

  const viewerPage = new FakePage(t, served);
  await viewerPage.greet(tokenOf(viewer));
  assert.equal((await viewerPage.received('welcome')).mayAct, false);
  viewerPage.say({ type: 'act', number: 1, line: 'kill leader' });
  viewerPage.say({ type: 'command', number: 2, node: 'n1', line: 'flushall' });
  for (const number of [1, 2]) {
    assert.match((await viewerPage.received('failure', number)).error.message, /only looks/);
  }
  assert.equal(served.source.actions.length, 1);
  viewerPage.say({ type: 'connect', connection: 1, node: 'n1' });
  assert.match((await viewerPage.received('lost')).why, /only looks/);
});

test('a page learns from the close code that its cluster has ended', async (t) => {
  const served = await serve(t);
  const page = new FakePage(t, served);
  await page.greet(tokenOf(served.server.address.viewer));
  await page.received('view');
  const closed = once(page.socket, 'close');
  await served.server.close({ hasClusterEnded: true });
  assert.equal((await closed)[0], endedCode);
});

test("a viewer receives the lesson without the presenter's notes, and cannot control it", async (t) => {
  const served = await serve(t);
  const { presenter, viewer } = served.server.address;
  const viewerPage = new FakePage(t, served);
  await viewerPage.greet(tokenOf(viewer));
  assert.deepEqual((await viewerPage.received('lessons')).lessons.notes, []);
  viewerPage.say({ type: 'lesson', number: 1, action: { type: 'leave' } });
  assert.match((await viewerPage.received('failure', 1)).error.message, /only looks/);

  const page = new FakePage(t, served);
  await page.greet(tokenOf(presenter));
  assert.equal((await page.received('lessons')).lessons.notes.length, 1);
  for (const action of [{ type: 'ask', request: 'go' }, { type: 'leave' }]) {
    page.say({ type: 'lesson', number: 2, action });
  }
  await page.received('answer', 2);
  page.say({ type: 'lesson', number: 3, action: { type: 'ask', request: 'all' } });
  await once(page.socket, 'close');
  assert.deepEqual(served.source.lessonRequests, [
    { type: 'ask', request: 'go' },
    { type: 'leave' },
  ]);
});

test('200 audience members get one vote each, even after reconnecting, and cannot advance the lesson', async (t) => {
  const controller = endWithTest(
    t,
    new LessonController({ lessons: [quiz], cluster: new FakeCluster(), pace: null }),
  );
  const served = await serve(t, controller);
  // On a busy machine, 200 pages in this one thread take longer to greet than the server allows.
  watchTimers(t, greetingMsMax);
  const presenter = new FakePage(t, served);
  await presenter.greet(tokenOf(served.server.address.presenter));
  await presenter.requestLesson({ type: 'begin', name: 'quiz' });
  await presenter.sees(({ card }) => card?.isOpen === true);
  const nameOf = (at: number) => String(at).padStart(32, '0');
  const vote = (choice: number) => ({ type: 'vote', step: 1, choice });
  const join = async (at: number) => {
    const phone = new FakePage(t, served);
    await phone.greet(tokenOf(served.server.address.viewer));
    await phone.requestLesson({ type: 'join', voter: nameOf(at) });
    return phone;
  };
  await Promise.all(
    Array.from({ length: 200 }, async (_, at) => (await join(at)).requestLesson(vote(0))),
  );
  const again = await join(0);
  await again.sees(({ card }) => card?.choices[0]?.isChosen === true);
  await again.requestLesson(vote(1));
  await presenter.sees(({ card }) => String(card?.choices.map(({ votes }) => votes)) === '199,1');
  await presenter.sees(
    ({ audience }) => audience?.role === 'presenter' && audience.viewers === 200,
  );

  assert.match(String(await again.requestLesson({ type: 'join', voter: nameOf(999) })), /one name/);
  assert.match(String(await again.requestLesson({ type: 'predict', choice: 0 })), /only looks/);
  assert.match(String(await presenter.requestLesson(vote(0))), /only viewers/);
  const flood = await Promise.all(
    Array.from({ length: viewerRequestsMax + 1 }, () => again.requestLesson(vote(1))),
  );
  assert.match(String(flood), /too many votes/);
  assert.doesNotMatch(JSON.stringify(presenter.messages), new RegExp(nameOf(199)));
  assert.deepEqual([controller.state().card?.phase, served.source.actions], ['asking', []]);
});

test("viewerAddresses lists the server's non-loopback addresses, and reports when there is none", () => {
  const ipv4 = (address: string, internal = false) => [
    { address, internal, family: 'IPv4' as const, netmask: '', mac: '', cidr: null },
  ];
  const lo = ipv4('127.0.0.1', true);
  const found = (host: string, bound: string, interfaces = { lo } as object) =>
    viewerAddresses(host, { host: bound, port: 80 }, 't', () => ({ ...interfaces }));
  assert.deepEqual(
    found('0.0.0.0', '0.0.0.0', { lo, docker0: ipv4('192.0.2.1'), en0: ipv4('192.0.2.7') }),
    {
      addresses: ['http://192.0.2.7:80/#t', 'http://192.0.2.1:80/#t'],
      isReachable: true,
    },
  );
  assert.deepEqual(found('::', '::'), {
    addresses: ['http://127.0.0.1:80/#t'],
    isReachable: false,
  });
  assert.equal(found('laptop.example', '192.0.2.7').isReachable, true);
  assert.equal(found('laptop.example', '127.0.1.1').isReachable, false);
});

test("the web server rejects a browser's request to record the cluster to a specific file path", async (t) => {
  const served = await serve(t);
  const page = new FakePage(t, served);
  await page.greet(tokenOf(served.server.address.presenter));
  page.say({ type: 'act', number: 1, line: 'record /tmp/anywhere' });
  assert.match((await page.received('failure', 1)).error.message, /cannot choose a file/);
  assert.deepEqual(served.source.actions, []);
});

test('the web server closes a WebSocket connection that sends a malformed or oversized message', async (t) => {
  const served = await serve(t);
  for (const text of [
    '{"type":"ask","number":1,"question":{"type":"log","node":7}}',
    'x'.repeat(70_000),
  ]) {
    const page = new FakePage(t, served);
    await page.greet(tokenOf(served.server.address.presenter));
    await page.received('view');
    page.socket.send(text);
    await once(page.socket, 'close');
  }
});
