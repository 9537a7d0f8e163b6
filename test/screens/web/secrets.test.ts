/** Looks for passwords, their hashes and the nodes' secret in everything that shows a command or a log entry. */

import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { WebSocket } from 'ws';
import { leaderOf, type Question, shownClientLine } from '../../../src/core/control/index.ts';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { linesOfText, Recording } from '../../../src/engines/recording/index.ts';
import { withClient } from '../../../src/programs/cli/cluster/show/web-page.ts';
import { WebServer } from '../../../src/screens/web/index.ts';
import { until } from '../../helpers/leto.ts';
import { endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { steadyTiming } from '../../helpers/timing.ts';
import { TestClient } from '../../node/server/test-client.ts';
import { isReadable } from '../../node/storage/fixtures.ts';

const password = 'autumn2026';
const sha256 = (text: string) => createHash('sha256').update(text).digest('hex');
const hash = sha256(password);
const patienceMs = 60_000;

/** Commands with the password, also some that fail with an error that quotes it. */
const withPassword = [
  `acl setuser shop on >${password} ~* +@all`,
  `ACL SETUSER other on #${hash}`,
  `acl setuser nobody <${password}`,
  `acl setusr shop >${password}`,
  `config set requirepass ${password}`,
  `sentinel set mymaster auth-pass ${password}`,
  `migrate 127.0.0.1 0 k 0 1 auth ${password}`,
  `auth ${password}`,
  `hello 2 auth shop ${password}`,
  `auth shop ${password}`,
];

/** Opens the view-only address. `received` collects all that the server sends. */
async function openViewer(t: TestContext, cluster: LocalCluster) {
  const backend = withClient(cluster, {});
  const server = await endWithTest(t, WebServer.start({ backend, host: '127.0.0.1', port: 0 }));
  const { host, hash: token } = new URL(server.address.viewer);
  const socket = endWithTest(t, new WebSocket(`ws://${host}/`));
  const received: string[] = [];
  socket.on('message', (data) => received.push(String(data)));
  const until = async (text: string) => {
    while (!received.some((one) => one.includes(text))) await once(socket, 'message');
  };
  await once(socket, 'open');
  socket.send(JSON.stringify({ type: 'hello', version: 2, token: token.slice(1) }));
  await until('"type":"view"');
  let number = 0;
  const ask = (question: Question) => {
    number += 1;
    socket.send(JSON.stringify({ type: 'ask', number, question }));
    return until(`"type":"answer","number":${number},`);
  };
  return { received, until, ask };
}

/** Lets the leader append a client's command and then lose it. Resolves with the entry's index. */
async function dropEntry(cluster: LocalCluster, client: TestClient, line: string): Promise<number> {
  const leader = () => leaderOf(cluster.view());
  const node = leader()?.id ?? assert.fail();
  const { entries } = await cluster.ask({ type: 'log', node, from: null, to: null });
  const index = entries.length + 1;
  await cluster.isolate(node);
  client.send(line);
  // An entry that is not on disk yet would vanish with the kill, and leave nothing to drop.
  await until(async () => {
    const history = await cluster.ask({ type: 'why', node, index });
    return history.entries.some(({ heldBy }) => heldBy.includes(node));
  });
  await cluster.kill(node);
  await cluster.waitUntil(() => (leader()?.id ?? node) !== node, patienceMs, 'a new leader');
  await cluster.heal();
  await cluster.restart(node);
  return index;
}

/** Returns the hashes and the nodes' secret, which are the long hexadecimal numbers in the nodes' files. */
function storedSecrets(dataDir: string): string[] {
  const files = readdirSync(dataDir, { recursive: true, withFileTypes: true });
  const texts = files
    .filter((file) => file.isFile() && isReadable(file.name))
    .map((file) => readFileSync(join(file.parentPath, file.name), 'latin1'));
  return [...new Set(texts.join('\n').match(/[0-9a-f]{64}/g))];
}

function assertNoSecrets(places: Record<string, unknown>, digests: readonly string[]): void {
  const pieces = digests.flatMap((digest) =>
    Array.from({ length: 49 }, (_, at) => digest.slice(at, at + 16)),
  );
  for (const [place, shown] of Object.entries(places)) {
    const text = typeof shown === 'string' ? shown : JSON.stringify(shown);
    for (const piece of [password, ...pieces]) {
      const at = text.indexOf(piece);
      assert.equal(at, -1, `${place} shows ${text.slice(Math.max(0, at - 80), at + 80)}`);
    }
  }
}

/** Earlier releases recorded the rules of ACL SETUSER. Only those are hidden, not a key that has a similar name. */
function assertOldRecordingIsSafe(recording: string): void {
  const old = recording.replaceAll(
    'USER_SET (hidden)',
    `USER_SET \\"late on #${hash.slice(0, 63)}...`,
  );
  const opened = new Recording(linesOfText('old.jsonl', old));
  assertNoSecrets(
    { 'an old replay': [...opened.moments()], 'an old report': opened.text(Infinity) },
    [hash],
  );
  const keyed = recording.replaceAll('USER_SET (hidden)', 'SADD MY_USER_SET ann');
  assert.match(
    new Recording(linesOfText('keyed.jsonl', keyed)).text(Infinity) ?? '',
    /MY_USER_SET ann/,
  );
}

test("no viewer, recording, MONITOR or log gets a password, its hash or the nodes' secret", async (t) => {
  const record = join(temporaryFolder(t, 'secrets'), 'run.jsonl');
  const options = { ...steadyTiming, port: 0, follower: 'proxy', record } as const;
  const cluster = await endWithTest(t, LocalCluster.start(options));
  await cluster.waitForReady(patienceMs);
  const viewer = await openViewer(t, cluster);
  const leader = leaderOf(cluster.view())?.id ?? assert.fail();
  const nodes = cluster.addresses();
  const connect = (toLeader: boolean) =>
    TestClient.connect(t, nodes.find(({ id }) => (id === leader) === toLeader)?.port ?? 0);
  const [admin, client] = [await connect(true), await connect(false)];
  const monitors = [await connect(true), await connect(false)];
  await admin.ask('config set slowlog-log-slower-than 0');
  for (const monitor of monitors) await monitor.ask('monitor');

  for (const line of withPassword) await client.ask(line);
  await (await connect(false)).check(
    ['multi', '+OK'],
    [`user_set ${hash} nopass third #${hash}`, '+QUEUED'],
    ['exec', ['+OK']],
  );
  await client.check(['set last 1', '+OK']);
  await viewer.until('SET last 1');
  for (const monitor of monitors)
    while (!monitor.received.includes('"last"')) await once(monitor.socket, 'data');
  assert.match(String(await admin.ask('acl list')), new RegExp(hash));
  const replies = {
    SLOWLOG: await admin.ask('slowlog get 128'),
    'RAFT LOG': await admin.ask('raft log'),
  };

  // A recording and the view hold the command of an entry only if it was dropped.
  const index = await dropEntry(cluster, admin, `acl setuser late on >${password}`);
  await viewer.until('was dropped: USER_SET');
  for (const { id: node } of nodes) {
    await viewer.ask({ type: 'log', node, from: null, to: null });
    await viewer.ask({ type: 'lines', node });
  }
  for (let at = 1; at <= index; at += 1) await viewer.ask({ type: 'why', node: null, index: at });

  const stored = storedSecrets(cluster.dataDir);
  assert.ok(stored.includes(hash) && stored.length > 1);
  await cluster.close({ force: true });
  const recording = readFileSync(record, 'utf8');
  assert.match(recording, /USER_SET \(hidden\)/);
  const places = {
    ...replies,
    recording,
    'the page': viewer.received.join('\n'),
    MONITOR: monitors.map(({ received }) => received),
    'a typed line': withPassword.map((line) => shownClientLine(`2 x n1> get a; ${line}`)),
  };
  // A node that forwards a command describes its client's password by a hash of the two.
  assertNoSecrets(places, [...stored, ...stored.map((secret) => sha256(secret + hash))]);
  assertOldRecordingIsSafe(recording);
});
