import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type PeerBody, stepSentences } from '../../../src/lab/harness/index.ts';
import { noteOfMessage } from '../../../src/lab/harness/view/message-notes.ts';
import { messageWords } from '../../../src/screens/picture/index.ts';
import { ForwardingRaft } from './forwarding-raft.ts';
import { electWith, runSteps, sendAppend, setAt } from './short-steps.ts';

const noteOf = (body: object) =>
  noteOfMessage({ src: 'n1', dest: 'n2', body: body as PeerBody }, false);

test("a student's node can exchange custom message types and persist custom state across a restart", () => {
  const { records } = runSteps(
    [
      ...electWith('n1', 'n2'),
      sendAppend('n1', 'n2'),
      setAt('n2', '1'),
      { type: 'deliver', from: 'n2', to: 'n1', message: 'Forward', position: -1, withReply: true },
      { type: 'restart', node: 'n2' },
    ],
    ForwardingRaft,
  );
  assert.deepEqual(stepSentences(records).slice(4), [
    'A client sends SET x 1 to n2. n2 sends Forward (command SET x 1).',
    "n2's Forward (command SET x 1) reaches n1. n1 appends SET x 1 at index 1 and sends Taken. The reply reaches n2.",
    'n2 crashes and restarts. Its disk holds term 1, a vote for n1, custom 1 and an empty log.',
  ]);
  assert.equal(records[5]?.turns[1]?.input.body.type, 'Taken');
  const inits = [records[0], records[6]].map((record) => record?.turns[0]?.input.body ?? {});
  assert.deepEqual(
    inits.map((body) => ('custom' in body ? body.custom : 'absent')),
    ['absent', 1],
  );
});

test("the lab truncates and escapes a student's custom messages for display", () => {
  const note = noteOf({
    type: 'A\x1b[2J',
    'b\n': '\x9b'.repeat(999),
    term: { toString: 1 },
    c: 1,
    d: 2,
    e: 3,
  });
  assert.equal(note.term, 0);
  assert.match(note.details, /^term \{"toString":1\}, .{1,200}, c 1, d 2, …$/);
  assert.doesNotMatch(note.type + note.details, /\p{Cc}/u);
  assert.equal(messageWords(noteOf({ type: 'PreVoteReply', ok: true })).kind, 'other');
});
