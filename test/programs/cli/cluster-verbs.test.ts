/** What the verbs ask of a running cluster, and what they print. The cluster's engine is a fake. */

import assert from 'node:assert/strict';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { type TestContext, test } from 'node:test';
import { type EntryHistory, type Question, toStatus } from '../../../src/core/control/index.ts';
import { createClusterData } from '../../../src/engines/cluster/data/new-cluster-data.ts';
import type { ClusterEngine } from '../../../src/engines/cluster/index.ts';
import { NodeLines } from '../../../src/engines/cluster/watch/node-lines.ts';
import { announcePage, wantsPage } from '../../../src/programs/cli/cluster/show/web-page.ts';
import { statusTable } from '../../../src/programs/cli/cluster/verbs/status-table.ts';
import { clusterView, nodeView } from '../../core/control/fixtures.ts';
import {
  eventually,
  fakeCluster,
  fakeRedis,
  n1,
  n2,
  n3,
  reporting,
  stub,
} from '../../engines/cluster/fakes.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { linesOf, programInProcess, serveToVerbs } from './in-process.ts';

async function running(t: TestContext, view = clusterView(), engine: Partial<ClusterEngine> = {}) {
  const program = programInProcess(t);
  const fake = fakeCluster(view, engine);
  return { program, ...fake, ...(await serveToVerbs(t, program.clustersHome, fake.cluster)) };
}

/** Returns an engine that gives the same answer to all questions, and lists them. */
function answering(answer: object) {
  const questions: Question[] = [];
  const give = async (question: Question) => {
    questions.push(question);
    return answer;
  };
  return { questions, engine: stub<ClusterEngine>({ answer: give }) };
}

test('the status table has a row for each node, followed by the errors and the faults', () => {
  const nodes = clusterView(
    { ...reporting('n1', { commitIndex: 8, lastApplied: 7 }), httpPort: 80 },
    {
      ...reporting('n2', { votedFor: null, slowDisk: true, unhealthy: 'slowDisk' }),
      tls: true,
      httpPort: 81,
    },
    nodeView('n3', { state: 'dead', error: 'no space', respPort: null, startedAtMs: null }),
  );
  const disks = [{ node: n2, type: 'slow', delayMs: 40 } as const];
  const faults = { disks, alignArmed: true, recording: { file: 'run', startedAtMs: 0 } };
  const [head = '', ...lines] = statusTable(
    toStatus({ ...nodes, faults, primaryPort: 6000 }, 3999),
  ).split('\n');
  assert.match(head, /^cluster default: leader n1 in term 2; .*; slow disk on n2$/);
  assert.deepEqual(lines, [
    'NODE  STATE    ROLE      TERM  VOTE  LAST  COMMIT  APPLIED  RESP                     HTTP                  UPTIME',
    'n1    running  leader    2     n1    9     8       7        127.0.0.1:5379           127.0.0.1:80          2s',
    'n2    running  follower  2     -     9     9       9        rediss://127.0.0.1:5380  https://127.0.0.1:81  2s',
    'n3    dead     -         2     n1    9     9       9        -                        -                     0s',
    'primary port 6000 follows the leader',
    'n3: no space',
    "n2's disk is slow: every write takes 40 ms longer",
    'the vote will be split as soon as the leader is lost',
    'recording to run',
  ]);
});

test('the status table of real Redis shows epochs, offsets and Sentinels', () => {
  const view = { ...clusterView(nodeView('n2', { sentinelPort: 26380 })), supports: [] };
  assert.deepEqual(linesOf(statusTable(toStatus(view, 2000))).slice(1), [
    'NODE STATE ROLE EPOCH OFFSET RESP SENTINEL UPTIME',
    'n1 running master 2 9 127.0.0.1:5379 - 1s',
    'n2 running replica 2 9 127.0.0.1:5380 127.0.0.1:26380 1s',
    'n3 running replica 2 9 127.0.0.1:5381 - 1s',
  ]);
});

test('a fault is confirmed with the nodes that it hit, unless the user named them', async (t) => {
  const { program, orders } = await running(t);
  assert.deepEqual(await program.lines('kill', 'leader'), ['kill leader: done (n1)']);
  assert.deepEqual(await program.lines('pause', 'n2'), ['pause n2: done']);
  assert.deepEqual(await program.json('kill', 'all'), {
    ok: true,
    verb: 'kill',
    target: 'all',
    nodes: [n1, n2, n3],
  });
  assert.deepEqual(await program.json('speed', '0.5'), { ok: true, verb: 'speed', factor: 0.5 });
  await program.lines('record', 'run.jsonl');
  assert.deepEqual(orders.at(-1), { type: 'record', isOn: true, file: resolve('run.jsonl') });
  await program.fails(3, /n7/, 'kill', 'n7');
  await program.fails(1, /n1 is not paused/, 'resume', 'n1');
});

test('`log` prints the entries of a range, and says if earlier ones are in a snapshot', async (t) => {
  const entries = [{ index: 5, term: 2, committed: true, applied: false, command: 'SET a 1' }];
  const answer = { node: 'n2', firstLogIndex: 5, entries };
  const { questions, engine } = answering(answer);
  const { program } = await running(t, clusterView(), engine);
  const table = ['INDEX TERM COMMITTED APPLIED COMMAND', '5 2 yes no SET a 1'];
  const note = 'n2: entries 1 to 4 are in a snapshot, or only on its disk';
  assert.deepEqual(await program.lines('log', 'n2', '--from', '1', '--to', '7'), [note, ...table]);
  answer.firstLogIndex = 4;
  assert.deepEqual(await program.lines('log', 'n2'), table);
  assert.deepEqual(questions, [
    { type: 'log', node: 'n2', from: 1, to: 7 },
    { type: 'log', node: 'n2', from: null, to: null },
  ]);
  Object.assign(answer, { firstLogIndex: 1, entries: [] });
  assert.deepEqual(await program.lines('log', 'n2'), [table[0]]);
  assert.deepEqual(await program.json('log', 'n2'), answer);
});

test('`logs` prints the lines of one node, and with -f also its later ones', async (t) => {
  const lines = new NodeLines();
  lines.add(n2, ['noon it began']);
  const { program, release } = await running(t, clusterView(), {
    answer: async () => ({ lines: lines.of(n2) }),
    onLines: (id, listener) => lines.onLines(id, listener),
  });
  assert.deepEqual(await program.json('logs', 'N2'), { at: 'noon', node: 'n2', line: 'it began' });
  const { output, ended } = program.start('logs', 'n2', '-f');
  await eventually(() => output.stdout);
  lines.add(n1, ['of another node']);
  lines.add(n2, ['later']);
  await eventually(() => output.stdout.includes('later')).finally(release);
  assert.equal((await ended).stdout, 'noon it began\nlater\n');
});

test('`events` prints the events so far, and with -f also later ones', async (t) => {
  const { program, board, release } = await running(t);
  board.record(n1, { type: 'killed' });
  assert.equal((await program.json('events')).text, 'n1 was killed');
  const { output, ended } = program.start('events', '-f');
  await eventually(() => output.stdout);
  board.record(n1, { type: 'restarted' });
  await eventually(() => output.stdout.includes('restarted')).finally(release);
  assert.match((await ended).stdout, /^\d\d:\d\d:\d\d +n1 was killed\n\S+ +n1 restarted\n$/);
});

test('`why` tells the history of an entry, and without an index lists the entries that are gone', async (t) => {
  const at = new Date(2030, 0, 1, 9, 8, 7, 6).toISOString();
  const steps = [
    { at, text: 'proposed' },
    { at: null, text: 'stored' },
  ];
  const history = (index: number, fate: string) =>
    stub<EntryHistory>({
      index,
      note: 'a note',
      entries: [{ title: fate, fate, because: 'a rule', steps }],
    });
  const story = ['a rule', '09:08:07.006 proposed', 'stored'];
  const { questions, engine } = answering(history(3, 'committed'));
  const { program, board } = await running(t, clusterView(), engine);
  assert.deepEqual(await program.lines('why', '3', '--node', 'n2'), [
    'committed',
    ...story,
    'a note',
  ]);
  assert.deepEqual(questions, [{ type: 'why', index: 3, node: 'n2' }]);
  const whyAfter = (biography: EntryHistory) => {
    board.publish({ type: 'dropped', biography });
    return program.lines('why');
  };
  assert.match((await whyAfter(history(3, 'committed'))).join(), /^no entry was dropped/);
  assert.deepEqual(await whyAfter(history(4, 'dropped')), ['dropped', ...story]);
  assert.deepEqual(await whyAfter(history(5, 'lost')), [
    'dropped',
    'lost',
    'why <index> shows the history of one',
  ]);
});

test('`send` logs in, repeats its commands, prints each reply, and tells a lesson the last one', async (t) => {
  let count = 0;
  const { port, asked } = await fakeRedis(t, (line) =>
    line.startsWith('bad') ? new Error('ERR no') : count++,
  );
  const view = clusterView(
    nodeView('n2', { respPort: port }),
    nodeView('n3', { respPort: port, state: 'paused' }),
  );
  const { program, server, board } = await running(t, view);
  const told: unknown[] = [];
  server.onSent(({ reply }) => told.push(reply));
  const file = join(program.home, 'password');
  writeFileSync(file, 'sesame', { mode: 0o600 });
  const lines = await program.lines(
    'send',
    'n2',
    'a 1; b',
    '--repeat',
    '2',
    '--password-file',
    file,
  );
  assert.deepEqual(
    lines,
    [1, 2, 3, 4].map((number) => `(integer) ${number}`),
  );
  assert.deepEqual(told, [null, '(integer) 4']);
  const failed = await program.run('--json', 'send', 'n2', '--', 'bad', '--word');
  assert.deepEqual(
    [failed.code, JSON.parse(failed.stdout)],
    [1, { lines: ['(error) ERR no'], isError: true }],
  );
  await program.fails(2, /unknown option '--word'/, 'send', 'n2', 'get', '--word');
  await program.fails(2, /unknown option '--'/, 'send', 'n2', 'get', '-inf', '--', 'a');
  await program.fails(1, /n3 is not running/, 'send', 'n3', 'ping');
  board.change(n2, { tls: true });
  await program.fails(2, /n2 speaks TLS/, 'send', 'n2', 'ping');
  assert.deepEqual(asked, ['auth sesame', 'a 1', 'b', 'a 1', 'b', 'bad --word']);
});

test('`ps` lists a cluster with data until `destroy`, even if a temporary one has used its name meanwhile', async (t) => {
  const dataDir = join(temporaryFolder(t), 'data');
  await createClusterData({ dataDir, nodes: 3 }, async () => {});
  const { program } = await running(t, clusterView(), { dataDir, isTemporary: false });
  assert.equal((await program.json('status')).leader, 'n1');
  assert.deepEqual(await program.lines('ps'), [
    'NAME STATE NODES LEADER PORT DATA',
    `default running 3 n1 5379 ${dataDir}`,
  ]);
  await program.fails(1, /a cluster named default is already running/, 'up', '--port', '0');
  assert.deepEqual(await program.json('down'), { stopped: ['default'] });
  assert.deepEqual(await program.lines('down'), ['nothing was running']);
  const temporary = fakeCluster(clusterView(), { dataDir: join(program.home, 'temporary') });
  await serveToVerbs(t, program.clustersHome, temporary.cluster);
  assert.deepEqual(await program.json('destroy'), { destroyed: true });
  assert.equal((await program.lines('ps'))[1], `default stopped - - - ${dataDir}`);
  assert.deepEqual(await program.lines('destroy'), [
    `destroyed default and its data in ${dataDir}`,
  ]);
  assert.deepEqual([existsSync(dataDir), existsSync(program.clustersHome)], [false, false]);
  assert.deepEqual(await program.json('destroy'), { destroyed: false });
});

test('other clusters are only suggested to a verb without --name, and `down --all` spares those of tests', async (t) => {
  const { program, server } = await running(t, { ...clusterView(), cluster: 'b' });
  await serveToVerbs(
    t,
    program.clustersHome,
    fakeCluster({ ...clusterView(), cluster: 'a' }).cluster,
  );
  mkdirSync(join(program.clustersHome, 'ended'));
  const advice =
    /running; for the cluster a, type: .* --name a kill n1; for the cluster b, .* b kill n1\n$/;
  await program.fails(3, advice, 'kill', 'n1');
  await program.fails(3, /running; start it with/, 'kill', 'n1', '--name=default');
  assert.match((await program.lines('down')).join(), /^default was not running; for the cluster a/);
  await server.giveToTest();
  assert.deepEqual(await program.json('down', '--all'), { stopped: ['a'], skipped: ['b'] });
  assert.match((await program.lines('down', '--all')).join(), /^skipped b, .* --name b down$/);
  assert.deepEqual(await program.lines('down', '--name', 'b'), ['stopped b']);
});

test("`attach --web` serves a page until the cluster ends, and only --watch gives the viewers' address", async (t) => {
  const { program, release } = await running(t);
  const { output, ended } = program.start('attach', '--web');
  await eventually(() => output.stdout || output.stderr).finally(release);
  assert.match((await ended).stdout, /^page: http:\/\/127\.0\.0\.1:\d+\/\S*\n$/);
  const page = { address: { presenter: 'mine', viewer: 'theirs' } } as never;
  assert.deepEqual(await announcePage(page, {}), ['page: mine']);
  assert.deepEqual(await announcePage(page, { watch: true }), ['page: theirs']);
  assert.deepEqual(await announcePage(page, { webHost: 'controller' }), [
    'page: mine',
    'to look only: theirs',
  ]);
  const flags = [{}, { open: false }, { open: true }, { web: 0 }, { webHost: 'controller' }];
  assert.deepEqual(flags.map(wantsPage), [false, false, true, true, true]);
});
