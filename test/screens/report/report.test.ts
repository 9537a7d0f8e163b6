import assert from 'node:assert/strict';
import { test } from 'node:test';
import { gunzipSync } from 'node:zlib';
import { nodeId, type Telemetry } from '../../../src/core/control/index.ts';
import type { LogIndex, Term } from '../../../src/core/raft/index.ts';
import type { RecordingLine } from '../../../src/engines/recording/format.ts';
import { reportOf } from '../../../src/programs/cli/cluster/show/report-verb.ts';
import { reportPage, summarize } from '../../../src/screens/report/index.ts';
import { runStatisticsOf } from '../../../src/screens/report/run-statistics.ts';
import { droppedHistory } from '../../core/control/example-history.ts';
import { leaderReport, report } from '../../core/control/fixtures.ts';
import {
  commitOf,
  eventAt,
  eventLine,
  fileWith,
  firstView,
  recordingOf,
  startedAt,
  textOf,
} from '../../engines/recording/fixtures.ts';

function change(t: number, node: string, of: Extract<Telemetry, { type: 'node' }>['change']) {
  return { t, telemetry: { type: 'node', id: nodeId(node), change: of } } as const;
}

const term3 = 3 as Term;
const cutLink = {
  from: nodeId('n1'),
  to: nodeId('n2'),
  cut: true,
  drop: 0,
  delayMs: 0,
  jitterMs: 0,
};

/** In this recording, n1 leads in term 2 and is killed at 1 s. n2 leads in term 3 from 1.4 s. */
const run: readonly RecordingLine[] = [
  { t: 100, view: firstView() },
  { t: 500, telemetry: commitOf('n2', 20) },
  change(1000, 'n1', { state: 'dead' }),
  eventLine(1000, 'n1', 'killed'),
  change(1300, 'n2', { report: report({ role: 'candidate', term: term3, leader: null }) }),
  {
    t: 1300,
    telemetry: {
      type: 'event',
      event: eventAt(1300, 'n2', 'becameCandidate', { term: 3 }),
    },
  },
  change(1400, 'n2', { report: leaderReport({ term: term3, commitIndex: 21 as LogIndex }) }),
  {
    t: 1400,
    telemetry: { type: 'event', event: eventAt(1400, 'n2', 'becameLeader', { term: 3 }) },
  },
  { t: 2000, telemetry: { type: 'links', links: [cutLink] } },
  { t: 2500, telemetry: { type: 'links', links: [] } },
  { t: 3000, telemetry: { type: 'speed', speed: 1 } },
];

test('summarize extracts roles, leaders, terms, link faults and commits from a recording', (context) => {
  const summary = summarize(recordingOf(context, run));
  const [n1, n2] = summary.lanes;
  const words = (intervals: readonly { fromMs: number; toMs: number; value: unknown }[] = []) =>
    intervals.map(({ fromMs, toMs, value }) => `${fromMs}-${toMs} ${value}`);
  const roles = (lane: typeof n1) =>
    words(
      lane?.intervals.map((one) => ({ ...one, value: `${one.value.phase} ${one.value.term}` })),
    );
  assert.deepEqual(roles(n1), ['100-1000 leader 2', '1000-3000 dead 2']);
  assert.deepEqual(roles(n2), [
    '100-1300 follower 2',
    '1300-1400 candidate 3',
    '1400-3000 leader 3',
  ]);
  assert.deepEqual(words(summary.leaders), ['100-1000 n1', '1000-1400 null', '1400-3000 n2']);
  assert.deepEqual(words(summary.terms), ['100-1300 2', '1300-3000 3']);
  assert.deepEqual(words(summary.faultyLinks), ['100-2000 0', '2000-2500 1', '2500-3000 0']);
  assert.deepEqual(words(summary.commits), ['100-500 9', '500-1400 20', '1400-3000 21']);
});

test('runStatisticsOf computes time as leader, elections, leaderless time and commits', (context) => {
  assert.deepEqual(runStatisticsOf(summarize(recordingOf(context, run))), {
    durationMs: 3000,
    terms: [2, 3],
    leaders: [
      { node: 'n2', ms: 1600 },
      { node: 'n1', ms: 900 },
    ],
    campaigns: 1,
    electionsWon: 1,
    firstLeaderMs: 100,
    leaderlessMsMax: 400,
    leaderlessMs: 400,
    commits: 12,
  });
});

test("the report's total time without a leader excludes the time after all nodes have died", (context) => {
  const end = ['n2', 'n3'].flatMap((node, at) => [
    change(3000 + at, node, { state: 'dead' }),
    eventLine(3000 + at, node, 'stopped'),
  ]);
  const lines = [...run, ...end, eventLine(9000, null, 'stopped')];
  const { leaderlessMsMax, leaderlessMs } = runStatisticsOf(summarize(recordingOf(context, lines)));
  assert.equal(leaderlessMsMax, 400);
  assert.equal(leaderlessMs, 401);
});

test("a node's timeline lane covers only the time between its addition and its removal", (context) => {
  const [n3] = firstView().nodes.slice(2);
  assert.ok(n3);
  const node = { ...n3, id: nodeId('n4') };
  const lines: RecordingLine[] = [
    ...run,
    { t: 4000, telemetry: { type: 'nodeAdded', node } },
    { t: 5000, telemetry: { type: 'nodeRemoved', id: node.id } },
    { t: 6000, telemetry: { type: 'speed', speed: 1 } },
  ];
  const lane = summarize(recordingOf(context, lines)).lanes.at(-1);
  assert.deepEqual(lane, {
    node: 'n4',
    intervals: [{ fromMs: 4000, toMs: 5000, value: { phase: 'follower', term: 2 } }],
  });
});

test('the HTML report has no external resources and labels roles, terms, faults and events', (context) => {
  const page = reportPage(summarize(recordingOf(context, run)));
  assert.doesNotMatch(page, /<script|<link|<img|https?:|@import|src=/);
  assert.match(page, /<title>n1: leader in term 2, 0\.100 s to 1\.000 s<\/title>/);
  assert.match(page, /<title>term 3 begins at 1\.300 s<\/title>/);
  assert.match(page, /<title>1\.000 s n1 was killed<\/title>✗/);
  assert.match(page, /<title>1 faulty, counting each direction, 2\.000 s to 2\.500 s<\/title>/);
  assert.match(
    page,
    /<td>1\.400 s<\/td><td>n2<\/td><td>n2 won the election of term 3: n1 and n2 voted for it, 2 of 3/,
  );
  assert.match(page, /prefers-color-scheme: dark/);
  assert.match(page, /@media print/);
  assertBalanced(page);
});

/** Asserts that every element is closed, in the right order. */
function assertBalanced(page: string): void {
  const voidElements = new Set(['meta', '!doctype']);
  const open: string[] = [];
  for (const [tag, slash, name = ''] of page.matchAll(/<(\/?)([a-z!][a-z0-9]*)\b[^>]*>/g)) {
    if (voidElements.has(name) || tag.endsWith('/>')) continue;
    if (slash === '') open.push(name);
    else assert.equal(open.pop(), name, tag);
  }
  assert.deepEqual(open, []);
}

test('text from a recording is escaped in the page', (context) => {
  const message = '</table><script>alert("1")</script>\x1b[2J';
  const event = eventAt(200, 'n1', 'crashed', { reason: { message } });
  const lines: RecordingLine[] = [
    ...run.slice(0, 1),
    { t: 200, telemetry: { type: 'event', event } },
  ];
  const page = reportPage(summarize(recordingOf(context, lines)));
  assert.ok(!page.includes('<script') && !page.includes('\x1b'));
  assert.match(page, /n1 crashed: &lt;\/table&gt;&lt;script&gt;alert\(&quot;1&quot;\)/);
  assertBalanced(page);
});

test('the report of a long run lists a limited number of events and counts the rest', (context) => {
  const many = Array.from({ length: 2500 }, (_, at) => eventLine(200 + at, 'n2', 'resumed'));
  const page = reportPage(summarize(recordingOf(context, [...run.slice(0, 1), ...many])));
  assert.match(page, /503 more events are not shown/);
  assert.equal(
    page.split('<tr><td>').findIndex((row) => row.includes('503 more')),
    1001,
  );
  assert.equal(page.split('<tr><td>').length - 1, 2001);
});

test('the HTML report says how many state changes a slow disk caused the recording to miss', (context) => {
  const missed = { messages: 5, changes: 7 };
  const lines: RecordingLine[] = [...run, { t: 3000, missed }, { t: 3000, view: firstView() }];
  const page = reportPage(summarize(recordingOf(context, lines)));
  assert.match(page, /7 changes are missing because the disk was too slow/);
  for (const messages of [0, 1]) {
    const some = lines.with(-2, { t: 3000, missed: { messages, changes: 0 } });
    assert.equal(
      reportPage(summarize(recordingOf(context, some))).includes('Some messages are missing'),
      messages > 0,
    );
  }
});

test('the report shows the history of each truncated log entry, with times relative to the start of the recording', (context) => {
  const dropped = (t: number, index: number, command: string): RecordingLine => {
    const biography = droppedHistory(index, command, startedAt);
    return { t, telemetry: { type: 'dropped', biography } };
  };
  const lines = [
    dropped(3000, 7, 'SET k <b>'),
    dropped(3001, 8, 'SET x 1'),
    dropped(3002, 7, 'SET k <b>'),
  ];
  const summary = summarize(recordingOf(context, [{ t: 100, view: firstView() }, ...lines]));
  assert.deepEqual(
    summary.dropped.map(({ index }) => index),
    [7, 8],
  );
  const page = reportPage(summary);
  assert.match(page, /<h2>Dropped entries<\/h2>/);
  assert.match(page, /entry 7 of term 1 was dropped: SET k &lt;b&gt;/);
  assert.match(page, /<td>3\.000 s<\/td><td>n1 dropped it for /);
  assert.match(page, /dissertation 3\.5/);
  assert.doesNotMatch(reportPage(summarize(recordingOf(context, run))), /Dropped entries/);
});

for (const folder of ['/home/alice/', 'C:\\Users\\alice\\']) {
  test(`neither the report nor its embedded recording reveals the local path ${folder}`, async (context) => {
    const before = eventAt(-5, null, 'recordingStopped', { file: `${folder}old/first.jsonl` });
    const view = { ...firstView(), events: [before] };
    const nodes = view.nodes.map((node) => ({ ...node, dataDir: `${folder}alice/${node.id}` }));
    const events = [
      eventAt(200, null, 'recordingStarted', { file: `${folder}run.jsonl` }),
      eventAt(300, 'n1', 'crashed', { reason: { message: `cannot write ${folder}alice/n1/log` } }),
    ];
    const lines = events.map((event) => ({ t: 300, telemetry: { type: 'event', event } }) as const);
    const file = fileWith(context, textOf([{ t: 100, view: { ...view, nodes } }, ...lines]));
    const { html } = await reportOf(file);
    const packed = /id="recording">([^<]+)/.exec(html)?.[1] ?? '';
    const embedded = gunzipSync(Buffer.from(packed, 'base64')).toString();
    for (const text of [html.replace(packed, ''), embedded]) {
      assert.doesNotMatch(text, /alice|old\/first/);
      assert.ok(text.includes('recording to run.jsonl') && text.includes('cannot write n1/log'));
    }
    await reportOf(fileWith(context, embedded));
  });
}

test('the HTML report starts its event diagram at the first fault, and puts earlier events in a collapsed section', (context) => {
  const labelsOf = (lines: readonly RecordingLine[]) =>
    reportPage(summarize(recordingOf(context, lines)))
      .split('<summary>Before the first fault')
      .map((part) => [...part.matchAll(/"event-name[^>]*>([^<]*)/g)].map(([, label]) => label));
  const election = [...run.slice(0, 1), eventLine(200, 'n1', 'becameLeader')];
  const failover = ['killed', 'candidate, term 3', '★ leader, term 3'];
  const [startUp] = labelsOf(election);
  assert.match(String(startUp), /^★ leader/);
  assert.deepEqual(labelsOf([...election, ...run.slice(1)]), [failover, startUp]);
  assert.deepEqual(labelsOf(run), [failover]);
});

test('the report begins with the statistics of its run in words', (context) => {
  const statisticsOf = (lines: readonly RecordingLine[]) =>
    [...reportPage(summarize(recordingOf(context, lines))).matchAll(/<dd>(.*?)<\/dd>/g)].map(
      ([, value]) => value?.replace(/<.*?>/g, ''),
    );
  const again = [
    eventLine(3000, 'n3', 'becameCandidate'),
    eventLine(3000, 'n2', 'paused'),
    eventLine(3100, 'n2', 'resumed'),
    eventLine(60_000, 'n2', 'snapshotTaken'),
  ];
  assert.deepEqual(statisticsOf([...run, ...again]), [
    '1:00.000',
    '2 2 to 3',
    'n2 58.500 s, n1 0.900 s',
    '1 of 2 campaigns',
    '0.400 s 0.500 s in total, first leader after 0.100 s',
    '12',
  ]);
  const leaderless = { ...firstView(), nodes: firstView().nodes.slice(1) };
  assert.deepEqual(
    statisticsOf([{ t: 0, view: leaderless }, eventLine(500, 'n2', 'snapshotTaken')]),
    ['0.500 s', '1 term 2', 'none', '0 of 0 campaigns', '0.500 s 0.500 s in total', '0'],
  );
});

test('after a restart, the entries of earlier runs do not count as committed in this one', (context) => {
  const restarted = firstView().nodes.map((node) => ({ ...node, report: null }));
  const [termStartIndex, commitIndex] = [1001 as LogIndex, 1003 as LogIndex];
  const lines = [
    { t: 5, view: { ...firstView(), nodes: restarted } },
    change(300, 'n1', { report: leaderReport({ termStartIndex, commitIndex }) }),
    eventLine(500, 'n2', 'snapshotTaken'),
  ];
  assert.equal(runStatisticsOf(summarize(recordingOf(context, lines))).commits, 3);
});
