/** The log of `leto`: its levels and fields. Stored values must never appear in it. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { nodeId } from '../../../src/core/control/index.ts';
import { toCommandActivity } from '../../../src/node/server/node-activity.ts';
import {
  humanLine,
  LetoLog,
  type LogLevel,
  logLevels,
} from '../../../src/programs/cli/leto/log.ts';
import { exampleEvent } from '../../core/control/example-events.ts';
import { assertNoControls, hostile } from '../../helpers/hostile-text.ts';

const id = nodeId('id1');

function linesAt(level: LogLevel, use: (log: LetoLog) => void): string[] {
  const lines: string[] = [];
  use(new LetoLog(id, level, (line) => lines.push(line)));
  return lines.map((line) => {
    const { time, node, msg } = JSON.parse(line);
    assert.equal(new Date(time).toISOString(), time);
    assert.equal(node, id);
    assert.equal(humanLine(line), `${time} ${msg}\n`);
    return msg;
  });
}

test('an event is logged as JSON with its name and fields', () => {
  let line = '';
  const log = new LetoLog(id, 'v', (written) => {
    line += written;
  });
  const event = exampleEvent('becameLeader', { term: 7 });
  log.event(event);
  const { time, ...rest } = JSON.parse(line);
  const msg = 'id1 won the election of term 7: n1 and n2 voted for it, 2 of 3';
  assert.deepEqual(rest, {
    level: 'info',
    node: 'id1',
    event: 'becameLeader',
    term: 7,
    reason: event.reason,
    msg,
  });
});

test('the quiet, -v, -debug and -trace levels each log more than the previous one', () => {
  const counts = logLevels.map(
    (level) =>
      linesAt(level, (log) => {
        log.notice('id1 runs');
        log.event(exampleEvent('warned'));
        log.event({ type: 'transferFailed', term: 1 as never, target: id });
        log.observe({ type: 'peerConnected', peer: id });
        log.observe({ type: 'peerLost', peer: id });
        log.observe({ type: 'clientConnected', client: 1, from: '127.0.0.1:9' });
        log.observe({ type: 'clientDisconnected', client: 1 });
        log.observe(toCommandActivity(1, ['GET', 'a']));
      }).length,
  );
  assert.deepEqual(counts, [2, 3, 7, 8]);
});

const commands: readonly [words: readonly string[], text: string][] = [
  [['SET', 'a', 'secret'], 'set a'],
  [['set', 'a\r\nb', 'secret'], 'set a..b'],
  [['set', 'k'.repeat(100), 'secret'], `set ${'k'.repeat(64)}...`],
  [['MSET', 'a', 'secret', 'b', 'secret'], 'mset a'],
  [['AUTH', 'secret'], 'auth'],
  [['ECHO', 'secret'], 'echo'],
  [['HELLO', '3', 'AUTH', 'default', 'secret'], 'hello'],
  [['secret', 'secret'], 'an unknown command'],
  [['get'], 'get'],
];

for (const [words, text] of commands) {
  test(`the trace log omits values and passwords: ${JSON.stringify(words).slice(0, 40)} is logged as "${text.slice(0, 20)}"`, () => {
    const lines = linesAt('trace', (log) => log.observe(toCommandActivity(7, words)));
    assert.deepEqual(lines, [`id1's client 7 sent ${text}`]);
  });
}

test('a long message with control characters is logged truncated and escaped', () => {
  let line = '';
  new LetoLog(id, 'quiet', (written) => {
    line += written;
  }).warn(`${hostile} ${'x'.repeat(100_000)}`);
  assertNoControls(line + humanLine(line));
  assert.ok(JSON.parse(line).msg.startsWith(hostile) && line.length < 1000);
});
