/** Tests sessions in the state machine. For sessions across nodes see test/core/replica. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { arrayReply, bulkReply, valueBytesMax } from '../../../src/core/base/index.ts';
import {
  encodeCommand,
  findCommand,
  forwardedSessionPrefix,
  type StateMachine,
} from '../../../src/core/kv/index.ts';
import {
  keptReplyBytesMax,
  Sessions,
  sessionsMax,
  sessionTtlMs,
} from '../../../src/core/kv/machine/sessions.ts';
import { latestRuleSet } from '../../../src/core/kv/rule-sets.ts';
import { newMachine } from '../../helpers/machines.ts';
import { restore } from './machine-state.ts';
import { run, show } from './transcript.ts';

/** Runs a command line in a session and returns the printed reply. */
function send(
  machine: StateMachine,
  line: string,
  serial: number,
  id = 'me',
  logTimeMs = 0,
): string {
  return show(run(machine, line.split(' '), { logTimeMs, session: { id, serial } }));
}

test('retrying a command in a client session returns the cached reply without running the command again', () => {
  const machine = newMachine();
  assert.equal(send(machine, 'incr n', 1), '(integer) 1');
  assert.equal(send(machine, 'incr n', 1), '(integer) 1');
  assert.equal(send(machine, 'append n 0', 2), '(integer) 2');
  assert.equal(send(machine, 'append n 0', 2), '(integer) 2');
  assert.equal(send(machine, 'set n x get', 3), '"10"');
  assert.equal(send(machine, 'set n x get', 3), '"10"');
  assert.equal(machine.store.get('n'), 'x');
});

test('retrying a failed command in a client session returns the cached error without running the command again', () => {
  const machine = newMachine();
  machine.store.set('n', 'word');
  const answer = send(machine, 'incr n', 1);
  machine.store.set('n', '1');
  assert.equal(send(machine, 'incr n', 1), answer);
  assert.equal(machine.store.get('n'), '1');
});

test('a client session rejects a command with an outdated serial number, but allows numbers to be skipped', () => {
  const machine = newMachine();
  assert.equal(send(machine, 'incr n', 7), '(integer) 1');
  assert.equal(send(machine, 'incr n', 9), '(integer) 2');
  assert.equal(send(machine, 'incr n', 8), '(error) ERR stale session serial');
  assert.equal(send(machine, 'incr n', 9), '(integer) 2');
  assert.equal(machine.store.get('n'), '2');
});

test('each session has its own serial numbers, and a command without a session runs each time', () => {
  const machine = newMachine();
  assert.equal(send(machine, 'incr n', 1, 'me'), '(integer) 1');
  assert.equal(send(machine, 'incr n', 1, 'you'), '(integer) 2');
  assert.equal(show(run(machine, ['incr', 'n'])), '(integer) 3');
  assert.equal(show(run(machine, ['incr', 'n'])), '(integer) 4');
  assert.equal(machine.sessions.size, 2);
});

test('a client session expires sessionTtlMs after its last use, measured by the timestamps of log entries', () => {
  const machine = newMachine();
  send(machine, 'incr n', 1, 'me', 1000);
  const retriedMs = 1000 + sessionTtlMs - 1;
  assert.equal(send(machine, 'incr n', 1, 'me', retriedMs), '(integer) 1');
  assert.equal(send(machine, 'incr n', 0, 'me', retriedMs), '(error) ERR stale session serial');
  const usedMs = retriedMs + sessionTtlMs - 1;
  assert.equal(send(machine, 'incr n', 1, 'me', usedMs), '(integer) 1');
  assert.equal(machine.store.get('n'), '1');
  run(machine, ['set', 'k', 'v'], { logTimeMs: usedMs + sessionTtlMs, session: null });
  assert.equal(machine.sessions.size, 0);
});

test('a command with an old timestamp marks its client session as used at the newest timestamp in the log', () => {
  const machine = newMachine();
  run(machine, ['set', 'k', 'v'], { logTimeMs: 5000, session: null });
  send(machine, 'incr n', 1, 'me', 10);
  assert.equal(machine.logTimeMs, 5000);
  assert.deepEqual(
    [...machine.sessions.values()].map(({ lastUsedMs }) => lastUsedMs),
    [5000],
  );
});

test('the least recently used client session is evicted when the session limit is exceeded', () => {
  const sessions = new Sessions();
  const reply = { type: 'null' } as const;
  for (let at = 0; at < sessionsMax; at += 1) {
    sessions.recordUse({ id: `${at}`, serial: 1, reply, lastUsedMs: 0 });
  }
  assert.equal(sessions.runOnce({ id: '0', serial: 1 }, 0, assert.fail, latestRuleSet), reply);
  sessions.runOnce({ id: 'one more', serial: 1 }, 0, () => reply, latestRuleSet);
  assert.equal(sessions.size, sessionsMax);
  assert.ok(sessions.has('0') && !sessions.has('1') && sessions.has('2'));
});

test('a retried command returns an error instead of running again if its first reply was too long to cache', () => {
  const machine = newMachine();
  for (const [length, isKept] of [
    [keptReplyBytesMax, true],
    [keptReplyBytesMax + 1, false],
  ] as const) {
    const id = `${length}`;
    machine.store.set('k', 'v'.repeat(length));
    const answer = send(machine, 'set k new get', 1, id);
    assert.equal(answer.length, length + 2);
    const again = send(machine, 'set k newer get', 1, id);
    if (isKept) assert.equal(again, answer);
    else
      assert.match(
        again,
        /^\(error\) ERR the command ran exactly once, but its reply was too long to keep$/,
      );
    assert.equal(machine.store.get('k'), 'new');
  }
});

test('a client session does not cache a huge reply, so retrying the command returns an error', () => {
  const sessions = new Sessions();
  const large = bulkReply('v'.repeat(valueBytesMax));
  const reply = arrayReply(Array.from({ length: 10 }, () => large));
  assert.equal(
    sessions.runOnce({ id: 's', serial: 1 }, 0, () => reply, latestRuleSet),
    reply,
  );
  const again = sessions.runOnce({ id: 's', serial: 1 }, 0, () => reply, latestRuleSet);
  assert.match(show(again), /too long to keep/);
});

for (const [ruleSet, reply] of [
  [5, '(integer) 1'],
  [6, '(integer) 2'],
] as const) {
  test(`under rule set ${ruleSet}, a user's session "me" is ${ruleSet === 5 ? 'an alias of' : 'separate from'} "me\\x003"`, () => {
    const machine = newMachine({ ruleSet });
    const incr = (id: string) =>
      show(run(machine, ['incr', 'n'], { logTimeMs: 0, session: { id, serial: 1, owner: 3 } }));
    assert.equal(incr('me\x003'), '(integer) 1');
    assert.equal(incr('me'), reply);
  });
}

const forgetters: Record<string, (machine: StateMachine) => unknown> = {
  'an hour': (machine) =>
    run(machine, ['set', 'k', 'v'], { logTimeMs: sessionTtlMs, session: null }),
  'other sessions': (machine) => ['a', 'b'].map((id) => send(machine, 'incr other', 1, id)),
};

function saved(machine: StateMachine): string {
  return machine.beginSnapshot().take(2 ** 20).data;
}

for (const [cause, forget] of Object.entries(forgetters))
  for (const serial of [1, 7])
    test(`after ${cause}, a retry of serial ${serial} gets an error, also from a snapshot, and the next write runs`, () => {
      const first = newMachine({ sessionsMax: 2 });
      send(first, 'incr n', serial);
      forget(first);
      for (const machine of [restore([saved(first)]), first]) {
        assert.match(send(machine, 'incr n', serial), /^\(error\) ERR the session has expired/);
        assert.match(send(machine, 'incr n', serial - 1), /^\(error\) ERR the session has expired/);
        assert.equal(send(machine, 'incr n', serial + 1), '(integer) 2');
        assert.equal(send(machine, 'incr n', serial + 1), '(integer) 2');
      }
    });

test('under rule set 7, a retry in a forgotten session runs again', () => {
  const machine = newMachine({ ruleSet: 7 });
  send(machine, 'incr n', 2);
  assert.equal(send(machine, 'incr n', 2, 'me', sessionTtlMs), '(integer) 2');
});

test("once sessions have vanished without a trace, an unknown one must begin at 1, unless it is a follower's", () => {
  const first = newMachine({ sessionsMax: 1, forgottenSessionsMin: 2 });
  for (const id of 'abcdef') send(first, 'incr n', 5, id);
  assert.equal(first.sessions.forgotten.size, 3);
  for (const machine of [restore([saved(first)]), first]) {
    assert.match(send(machine, 'incr n', 5, 'a'), /^\(error\) ERR the session is unknown/);
    assert.match(send(machine, 'incr n', 5, 'c'), /^\(error\) ERR the session has expired/);
    assert.equal(send(machine, 'incr n', 1, 'new'), '(integer) 7');
    assert.equal(send(machine, 'incr n', 5, `${forwardedSessionPrefix}1`), '(integer) 8');
  }
});

test('a script that is postponed as too long leaves the sessions that its entry would expire', () => {
  const machine = newMachine({ sessionsMax: 3, forgottenSessionsMin: 2 });
  for (const id of 'abcdef') send(machine, 'incr n', 1, id);
  const before = saved(machine);
  const script = { spec: findCommand('eval') ?? assert.fail(), args: ['for i=1,1e5 do end', '0'] };
  const entry = encodeCommand(script, { logTimeMs: sessionTtlMs, session: null });
  assert.equal(machine.applyIfShort(entry, null, 100), null);
  assert.equal(saved(machine), before);
  machine.apply(entry);
  assert.equal(machine.sessions.size, 0);
});
