/** Tests how a node's stdout is parsed into an answer, or into an error that explains the fix. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { AnswerReader, type WireResult } from '../../../src/lab/harness/index.ts';

const state = { role: 'follower', currentTerm: 1, votedFor: null, commitIndex: 0, lastApplied: 0 };
const append = { type: 'AppendEntries', term: 1, leaderId: 'n1', prevLogIndex: 0, prevLogTerm: 0 };

function line(dest: string, body: object, src = 'n1'): string {
  return `${JSON.stringify({ src, dest, body })}\n`;
}

const done = (fields = {}) => line('lab', { type: 'Done', ...state, ...fields });
const sent = (entries: unknown) => line('n2', { ...append, entries, leaderCommit: 0 });
const vote = (fields: object) => ({ type: 'RequestVoteReply', term: 1, ...fields });
const granted = vote({ voteGranted: true });

function newReader(): AnswerReader {
  return new AnswerReader({ nodeId: 'n1', nodeIds: ['n1', 'n2', 'n3'] });
}

function faultText(result: WireResult | null): string {
  assert.ok(result && 'fault' in result, `no fault: ${JSON.stringify(result)}`);
  return result.text;
}

test("the grader accepts a node's output in pieces, and with a BOM, CRLF, blank lines, nulls or extra fields", () => {
  const own = { ...granted, hint: { at: 3 } };
  const last = done({ log: null, persist: null, electionTimerMs: null, votedFor: undefined });
  const output = `\ufeff${line('n2', own)}\n${sent(null)}${sent([{ term: 1 }])}${last}`;
  const reader = newReader();
  const results = [...output.replaceAll('\n', '\r\n')].map((char) => reader.take(char));
  const carrying = (entries: object[]) => ({ ...append, entries, leaderCommit: 0 });
  const bodies = [own, carrying([]), carrying([{ term: 1, command: null }])];
  assert.deepEqual(results.filter(Boolean), [
    {
      messages: bodies.map((body) => ({ src: 'n1', dest: 'n2', body })),
      done: { type: 'Done', ...state },
    },
  ]);
});

test("the grader assumes protocol version 1 if a student's node declares no version", () => {
  assert.deepEqual(newReader().take(done({ protocolVersion: 1 })), newReader().take(done()));
});

test("the grader lets a student's nodes send each other custom message types with arbitrary fields", () => {
  for (const body of [{ type: 'RequestPreVote', term: 'next' }, { type: 'constructor' }]) {
    const result = newReader().take(line('n2', body) + done({ protocolVersion: 2 }));
    assert.ok(result && 'messages' in result);
    assert.deepEqual(result.messages[0]?.body, body);
  }
});

test("the grader ignores the `custom` field in a student's output unless the output lists that field under `persist`", () => {
  for (const unsaved of [{ custom: 'x'.repeat(2 ** 21) }, { Custom: 1 }])
    assert.deepEqual(newReader().take(done(unsaved)), newReader().take(done()));
  const result = newReader().take(done({ custom: false, persist: ['custom'] }));
  assert.ok(result && 'done' in result);
  assert.equal(result.done.custom, false);
});

test("each way in which a node's output can violate the lab's protocol produces a short error that explains the fix", () => {
  const command = { client: 'c1', op: 'set', key: 'x', value: 1 };
  const deep = JSON.parse(`${'['.repeat(50)}${']'.repeat(50)}`);
  const cases: [output: string, advice: string][] = [
    ['became leader\n', '`became leader`. Only messages go to stdout: to debug, print to stderr'],
    ['{"term":3}\n', 'print to stderr'],
    ['{\0"\0\n', 'not UTF-16'],
    [line('n2', { type: 'Done', ...state }), 'It must be "lab"'],
    [done({ nextIndex: { n2: -1 } }), 'nextIndex has fallen below 1'],
    [line('n2', { ...append, prevLogIndex: -1 }), 'nextIndex has fallen below 1'],
    [done({ log: { from: 1, Entries: [] } }), 'did you mean entries?'],
    [sent([{ term: 1, Command: null }]), 'did you mean command?'],
    [sent([{}]), 'In an entry, term is missing'],
    [`${done()}bye\n`, 'after its Done line: `bye`. Only messages go to stdout'],
    ['17\n', 'print to stderr'],
    [done({ protocolVersion: 99, role: 'witness' }), 'version 99 of the protocol'],
    ["{'src': 'n1'}\n", 'json.dumps'],
    ['{\n', 'on one line'],
    [`${done().trim()}${done()}`, 'End each message with a newline'],
    ['\n> raft@1.0.0 start\n', '--silent'],
    [`${JSON.stringify(granted)}\n`, 'no envelope'],
    [line('n2', vote({ vote_granted: true })), 'did you mean voteGranted?'],
    [line('n2', vote({ voteGranted: 1 })), 'voteGranted is 1. It must be true or false'],
    [line('n2', { ...granted, type: 'request_vote_reply' }), 'did you mean RequestVoteReply?'],
    [line('n2', { type: 'ClientRequest' }), 'only the lab sends'],
    [line('n2', { type: 'x'.repeat(65) }), '1 to 64 characters'],
    [line('n2', { Type: 'PreVote' }), 'did you mean type?'],
    [line('c1', { type: 'Reply' }), 'a client only ClientReply'],
    [done({ persist: ['custom'], Custom: 1 }), 'did you mean custom?'],
    [done({ persist: ['custom'], custom: 'x'.repeat(2 ** 20) }), 'Persist less'],
    [line('n2', { ...granted, own: deep }), 'levels of nesting'],
    [line('n2', granted, 'n3'), 'It must be the node\'s id, "n1"'],
    [line('n1', granted), 'nothing to itself'],
    [line('n2', { type: 'ClientReply', ok: true }), 'the client of a command'],
    [sent([{ term: 1, command }]), 'In a command, value is 1. It must be a string'],
    [sent([null]), 'an entry is null'],
    [done({ commitIndex: 1e15 }), 'commitIndex is 1000000000000000. It must be a whole number'],
    [done({ lastApplied: -1 }), 'lastApplied is -1'],
    [done({ role: 'Leader' }), 'one of "follower", "candidate" and "leader"'],
    [done({ votedFor: '' }), 'null or one of the nodeIds'],
    [done({ electionTimerMs: 0.15 }), 'milliseconds from 10'],
    [done({ election_timer_ms: 150 }), 'did you mean electionTimerMs?'],
    [done({ persist: ['voted_for'] }), '"currentTerm", "votedFor", "log" and "custom"'],
    [done({ log: [] }), 'an object with from and entries'],
    [done({ log: { from: 0, entries: [] } }), 'from is 0'],
    [done({ nextIndex: { n9: 1 } }), 'nextIndex is {"n9":1}'],
    [done() + line('n2', granted), 'wrote after its Done line'],
    [line('n2', granted).repeat(3000), 'more than 2000 lines'],
    ['x'.repeat(17 * 2 ** 20), 'more than 16 MiB'],
    [`${'x'.repeat(10_000)}\n`, 'x...x'],
  ];
  for (const [output, advice] of cases) {
    const text = faultText(newReader().take(output));
    assert.ok(text.includes(advice) && text.length < 500, `${advice}: ${text}`);
  }
});

test('the grader says whether a node\'s incomplete output lacks a stdout flush, a newline or the final "Done" message', () => {
  const shortfallAfter = (output: string) => {
    const reader = newReader();
    assert.equal(reader.take(output), null);
    return reader.shortfall;
  };
  assert.match(shortfallAfter(''), /flush stdout/);
  assert.match(shortfallAfter(done().trim()), /End each line with a newline/);
  assert.match(shortfallAfter(line('n2', granted)), /no Done line/);
});

const isAccepted = (output: string) => !('fault' in (newReader().take(output) ?? {}));

test("a node's output is accepted up to each limit of the protocol, and refused beyond it", () => {
  const reply = (success: boolean) => (matchIndex: number) =>
    line('n2', { type: 'AppendEntriesReply', term: 1, success, matchIndex });
  const limits: [output: (value: number) => string, last: number, beyond: number][] = [
    [(commitIndex) => done({ commitIndex }), 1e6, 1e6 + 1],
    [(commitIndex) => done({ commitIndex }), 1, 1.5],
    [(currentTerm) => done({ currentTerm }), 1e9, 1e9 + 1],
    [(electionTimerMs) => done({ electionTimerMs }), 10, 9.9],
    [(electionTimerMs) => done({ electionTimerMs }), 10_000, 10_001],
    [(protocolVersion) => done({ protocolVersion }), 4, 5],
    [(n2) => done({ matchIndex: { n2 } }), 0, -1],
    [(n2) => done({ nextIndex: { n2 } }), 0, -1],
    [(from) => done({ log: { from } }), 1, 0],
    [reply(true), 0, -1],
    [reply(false), -1, -2],
    [(length) => line('n2', { type: 'x'.repeat(length) }), 64, 65],
    [(length) => line('n2', { type: 'x'.repeat(length) }), 1, 0],
    [(number) => line(`n${number}`, granted), 3, 4],
    [(count) => '\n'.repeat(count), 2000, 2001],
    [
      (length) => done({ persist: ['custom'], custom: 'x'.repeat(length - 2) }),
      2 ** 20,
      2 ** 20 + 1,
    ],
  ];
  for (const [output, last, beyond] of limits)
    assert.deepEqual(
      [isAccepted(output(last)), isAccepted(output(beyond))],
      [true, false],
      output(last).slice(0, 200),
    );
});

test('every field of a Done line and of the messages of Figure 2 is passed on, and is checked', () => {
  const entries = [{ term: 1, command: { client: 'c1', op: 'get', key: 'x' } }];
  const optional = {
    log: { from: 2, entries },
    persist: ['log'],
    electionTimerMs: 200,
    leaderId: 'n2',
    nextIndex: { n2: 1 },
    matchIndex: { n2: 0 },
  };
  for (const [dest, body] of [
    ['lab', { type: 'Done', ...state, ...optional }],
    ['n2', { type: 'RequestVote', term: 1, candidateId: 'n1', lastLogIndex: 0, lastLogTerm: 0 }],
    ['n2', granted],
    ['n2', { ...append, entries, leaderCommit: 0 }],
    ['n2', { type: 'AppendEntriesReply', term: 1, success: true, matchIndex: 1 }],
    ['c1', { type: 'ClientReply', ok: true, value: '', leaderId: 'n2' }],
  ] as const) {
    const result = newReader().take(line(dest, body) + (dest === 'lab' ? '' : done()));
    assert.ok(result && 'done' in result);
    assert.deepEqual(result.messages[0]?.body ?? result.done, body);
    for (const name of Object.keys(body))
      assert.match(
        faultText(newReader().take(line(dest, { ...body, [name]: 0.5 }))),
        new RegExp(`, ${name} is 0.5`),
      );
  }
});
