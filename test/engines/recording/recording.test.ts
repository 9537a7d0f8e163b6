import assert from 'node:assert/strict';
import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { Prng } from '../../../src/core/base/prng.ts';
import { type ClusterView, foldTelemetry } from '../../../src/core/control/index.ts';
import type { RecordingLine } from '../../../src/engines/recording/format.ts';
import { linesOfText, Recording } from '../../../src/engines/recording/index.ts';
import { openRecording } from '../../../src/programs/cli/cluster/show/open-recording.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { textEncodings } from '../../helpers/text-encodings.ts';
import {
  commitOf,
  eventAt,
  eventLine,
  fileWith,
  firstView,
  folderFor,
  head,
  recordingOf,
  textOf,
} from './fixtures.ts';

const first = firstView();
const beginning: RecordingLine = { t: 5, view: first };

/** Returns the lines of a recording with `count` changes, some of which have the same timestamp. */
function manyLines(count: number): RecordingLine[] {
  let t = 5;
  const lines = Array.from({ length: count }, (_, at): RecordingLine => {
    t += at % 3;
    return at % 10 === 0
      ? eventLine(t, 'n2', at % 20 === 0 ? 'paused' : 'resumed')
      : { t, telemetry: commitOf('n2', at) };
  });
  return [beginning, ...lines];
}

/** Returns the expected cluster state at `t`, computed by applying every change from the start of the recording. */
function foldedAt(lines: readonly RecordingLine[], t: number): ClusterView {
  const past = lines.filter((line) => line.t <= t);
  return past.reduce(
    (view, line) => ('telemetry' in line ? foldTelemetry(view, line.telemetry) : view),
    first,
  );
}

test('viewAt(t) returns the cluster state with exactly the changes up to time t, whatever times were requested before', (context) => {
  // These fill four of the 64 KiB sections between which a recording seeks.
  const lines = manyLines(500);
  const recording = recordingOf(context, lines);
  const last = lines.at(-1)?.t ?? 0;
  assert.equal(recording.durationMs, last);
  const prng = new Prng(7);
  const times = Array.from({ length: 60 }, () => prng.below(last + 10));
  for (const t of [...times, 0, last, 4, 5, 6]) {
    assert.deepEqual(recording.viewAt(t), foldedAt(lines, t), `at ${t}`);
  }
});

test("a cluster recording's moments() yields one item per line of the file, without repeating the events of earlier lines", (context) => {
  const lines = [
    beginning,
    eventLine(20, 'n2', 'killed'),
    { t: 30, telemetry: commitOf('n3', 12) },
  ];
  const moments = [...recordingOf(context, lines).moments()];
  const events = moments.map((moment) => moment.events.map(({ t, event }) => [t, event.event]));
  assert.deepEqual(events, [
    [
      [0, 'started'],
      [1, 'started'],
      [2, 'started'],
    ],
    [[20, 'killed']],
    [],
  ]);
  assert.deepEqual(moments.at(-1)?.view, foldedAt(lines, 30));
});

test('an event that is stored twice in a cluster recording is read only once', (context) => {
  const view = { ...first, events: [...first.events, eventAt(15, 'n1', 'killed')] };
  const lines: RecordingLine[] = [
    beginning,
    { t: 20, missed: { messages: 0, changes: 3 } },
    { t: 20, view },
  ];
  const moments = [...recordingOf(context, lines).moments()];
  assert.deepEqual(moments.at(-1)?.events, [{ t: 15, event: eventAt(15, 'n1', 'killed') }]);
  assert.deepEqual(moments[1]?.missed, { messages: 0, changes: 3 });
});

test('an incomplete last line of a recording is ignored', (context) => {
  const path = fileWith(context, textOf([beginning, eventLine(20, 'n2', 'killed')]));
  appendFileSync(path, '{"t":30,"telemetry":{"type":"spe');
  const recording = openRecording(path);
  assert.equal(recording.durationMs, 20);
  assert.deepEqual(recording.eventTimesMs, [0, 1, 2, 20]);
  recording.close();
});

const good = textOf([beginning]);
const damages: readonly { why: string; text: string; says: RegExp; code: string }[] = [
  { why: 'that is empty', text: '', says: /is an empty recording/, code: 'LETO_DATA_FOREIGN' },
  {
    why: 'of a cluster that never started',
    text: textOf([]),
    says: /is an empty recording/,
    code: 'LETO_DATA_FOREIGN',
  },
  {
    why: 'written by another program',
    text: 'hello\nworld\n',
    says: /line 1: not a recording/,
    code: 'LETO_DATA_FOREIGN',
  },
  {
    why: 'without any line break',
    text: 'x'.repeat(100_000),
    says: /line 1: not a recording/,
    code: 'LETO_DATA_FOREIGN',
  },
  {
    why: 'in a newer format version',
    text: `${JSON.stringify({ format: head.format, version: 3 })}\n`,
    says: /is for a newer leto-cluster: its format has version 3, .* up to 2; upgrade/,
    code: 'LETO_DATA_FOREIGN',
  },
  {
    why: 'with a line that is not JSON',
    text: `${good}{"t":1\n${JSON.stringify(eventLine(9, 'n1', 'killed'))}\n`,
    says: /line 3: this is not JSON; .*head -n 2/,
    code: 'LETO_DATA_DAMAGED',
  },
  {
    why: 'with an unknown type of state change',
    text: `${good}{"t":9,"telemetry":{"type":"toString"}}\n`,
    says: /line 3: this is not a line of a recording/,
    code: 'LETO_DATA_DAMAGED',
  },
  {
    why: 'with an unknown event',
    text: `${good}{"t":9,"telemetry":{"type":"event","event":{"at":"${head.startedAt}","node":null,"event":"sang"}}}\n`,
    says: /line 3: this is not a line of a recording/,
    code: 'LETO_DATA_DAMAGED',
  },
  {
    why: 'with an invalid node name',
    text: `${good}{"t":9,"telemetry":{"type":"node","id":"\\u001b[2J","change":{}}}\n`,
    says: /line 3: this is not a line of a recording/,
    code: 'LETO_DATA_DAMAGED',
  },
  {
    why: 'in which time goes backwards',
    text: `${good}${JSON.stringify(eventLine(3, 'n1', 'killed'))}\n`,
    says: /line 3: time goes backwards/,
    code: 'LETO_DATA_DAMAGED',
  },
  {
    why: 'that does not begin with the full cluster state',
    text: textOf([eventLine(3, 'n1', 'killed')]),
    says: /line 2: a recording must begin with a full view/,
    code: 'LETO_DATA_DAMAGED',
  },
];

for (const { why, text, says, code } of damages) {
  test(`a recording file ${why} is rejected with an error that names the file`, (context) => {
    const path = fileWith(context, text);
    assert.throws(
      () => openRecording(path),
      (error: Error & { code: string }) => {
        assert.equal(error.code, code);
        assert.match(error.message, says);
        assert.ok(error.message.startsWith(path));
        return true;
      },
    );
  });
}

test('opening a missing file or a folder as a recording is rejected', (context) => {
  const folder = folderFor(context);
  assert.throws(() => openRecording(join(folder, 'none')), {
    code: 'LETO_FILE_UNREADABLE',
    message: /no such file/,
  });
  assert.throws(() => openRecording(folder), { code: 'LETO_FILE_UNREADABLE', message: /EISDIR/ });
});

test('a recording reads the same in any text encoding or line ending, and with blank lines', (context) => {
  const text = textOf([beginning, eventLine(20, 'n2', 'killed')]);
  const path = fileWith(context, text);
  for (const [form, bytes] of [
    ...textEncodings(text),
    ...textEncodings(`\n${text.replace('\n', '\n\n')}`),
  ]) {
    writeFileSync(path, bytes);
    const recording = openRecording(path);
    assert.deepEqual(recording.eventTimesMs, [0, 1, 2, 20], form);
    assert.equal(recording.viewAt(20).events.length, 4, form);
    const embedded = new Recording(linesOfText('report', recording.text(bytes.length) ?? ''));
    assert.deepEqual(embedded.eventTimesMs, [0, 1, 2, 20], form);
    recording.close();
  }
});

test('a UTF-16 recording file is read correctly when its non-ASCII characters contain the newline byte 0x0A', (context) => {
  const text = textOf([beginning]).replace('{', '{"note":"\u0a15\u0100\u0a15",');
  const path = fileWith(context, text);
  for (const [form, bytes] of textEncodings(text)) {
    writeFileSync(path, bytes);
    const recording = openRecording(path);
    assert.deepEqual(recording.eventTimesMs, [0, 1, 2], form);
    recording.close();
  }
});

test('lines appended to a recording after it was opened are ignored', (context) => {
  const path = fileWith(context, textOf([beginning, eventLine(20, 'n2', 'killed')]));
  const recording = openRecording(path);
  endWithTest(context, recording);
  writeFileSync(path, textOf([eventLine(90, 'n2', 'killed')]), { flag: 'a' });
  assert.equal([...recording.moments()].length, 2);
  assert.equal(recording.viewAt(1000).events.length, 4);
});

const openText = (text: string) => new Recording(linesOfText('run', text));

test('a recording in memory keeps a last line without a newline only if that line is complete', () => {
  const text = textOf([beginning, eventLine(20, 'n2', 'killed')]);
  assert.deepEqual(
    [1, 2].map((cut) => openText(text.slice(0, -cut)).durationMs),
    [20, 5],
  );
  assert.deepEqual(
    [0, 1].map((less) => openText(text).text(text.length - less)),
    [text, null],
  );
});

test('a recording is rejected if a field of its header is wrong, or a reason lacks the nodes that it is about', () => {
  for (const change of [
    { format: 'other' },
    { version: 0 },
    { startedAt: 'today' },
    { cluster: 1 },
  ])
    assert.throws(() => openText(JSON.stringify({ ...head, ...change })), /not a recording/);
  const withReason = (reason: object) =>
    openText(
      good +
        JSON.stringify({
          t: 9,
          telemetry: { type: 'event', event: { ...eventAt(9, 'n1', 'killed'), reason } },
        }),
    );
  for (const [type, field] of Object.entries({
    stored: 'storedBy',
    majority: 'granted',
    tooFewVotes: 'granted',
  })) {
    assert.equal(withReason({ type, [field]: ['n1'] }).durationMs, 9);
    assert.throws(() => withReason({ type }), { code: 'LETO_DATA_DAMAGED' });
  }
});

test('a recording of version 1 gets its events in order and in words, and the disk faults that they imply', () => {
  const line = (event: string, facts: object, later = 0) => ({
    t: 9,
    telemetry: { type: 'event', later, event: { at: head.startedAt, node: 'n1', event, ...facts } },
  });
  const lines = [
    { ...head, version: 1 },
    { t: 0, view: { ...first, events: [] } },
    line('becameFollower', { term: 2, leader: 'n2' }),
    line('becamePreCandidate', { term: 1 }, 1),
    line('truncated', { from: 3, to: 3 }),
    line('truncated', { from: 3, to: 4 }),
    line('crashed', { reason: 'out of memory' }),
    line('diskChanged', { fault: 'slow', delayMs: 70 }),
  ];
  const { events, faults } = openText(lines.map((each) => JSON.stringify(each)).join('\n')).viewAt(
    9,
  );
  assert.deepEqual(
    events.slice(0, 5).map(({ order, text }) => `${order} ${text}`),
    [
      '1 n1 asks for PreVotes for term 2',
      '2 n1 follows n2 in term 2',
      '3 n1 dropped entry 3: the leader has others there',
      '4 n1 dropped entries 3 to 4: the leader has others there',
      '5 n1 crashed: out of memory',
    ],
  );
  assert.deepEqual(faults.disks, [{ node: 'n1', type: 'slow', delayMs: 70 }]);
});

for (const [encoding, mark] of [
  ['utf8', ''],
  ['utf16le', '\ufeff'],
] as const) {
  test(`zeros that a power loss left in a recording in ${encoding} are ignored at its end, and elsewhere reported with their line`, (t) => {
    const path = join(folderFor(t), 'run.jsonl');
    const text = mark + textOf(manyLines(5));
    const zeros = '\0'.repeat(700);
    writeFileSync(path, text + zeros, encoding);
    endWithTest(t, openRecording(path));
    writeFileSync(
      path,
      `${text}${zeros}}\n${JSON.stringify(eventLine(50, 'n2', 'paused'))}\n`,
      encoding,
    );
    assert.throws(() => openRecording(path), /line 8: this is not JSON; `head -n 7`/);
  });
}

test('a recording in UTF-16 without a byte order mark is refused with the advice to save it as UTF-8', (t) => {
  const path = join(folderFor(t), 'run.jsonl');
  writeFileSync(path, textOf([beginning]), 'utf16le');
  assert.throws(() => openRecording(path), /line 1: .*saved as UTF-8/);
});
