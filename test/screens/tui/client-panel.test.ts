import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Exchange } from '../../../src/screens/picture/index.ts';
import { clientPanel } from '../../../src/screens/tui/panels/client-panel.ts';
import { healthy } from './fixtures.ts';
import { checkPanelGolden, linesOf, sceneOf, textOf } from './panel-fixtures.ts';

function exchange(
  node: string,
  command: string,
  reply: readonly string[],
  isFailure = false,
): Exchange {
  return { number: 1, command: `${node}> ${command}`, reply, isFailure, isWaiting: false };
}

const transcript = [
  exchange('n1', 'set greeting "hello, world"', ['OK']),
  exchange('n1', 'keys *', ['1) "greeting"', '2) 1) "nested"', '   2) "array"']),
  exchange('n2', 'set a 1', ['(error) not leader, leader is n1 at 127.0.0.1:5379'], true),
  exchange('n1', 'get long', [`"${'long '.repeat(40)}"`]),
];

test('commands and replies are formatted as in redis-cli, and failures are marked', () => {
  const scene = sceneOf(healthy(), { transcript, focus: 'client' });
  checkPanelGolden('client', clientPanel, scene, 10);
});

test('the client panel shows the newest reply at the bottom, and scrolls back to older ones', () => {
  assert.equal(
    textOf(
      linesOf(clientPanel, sceneOf(healthy(), { transcript: transcript.slice(0, 3) }), 60, 2),
    ).split('\n')[1],
    '✗ (error) not leader, leader is n1 at 127.0.0.1:5379',
  );
  const scene = sceneOf(healthy(), { transcript, scroll: { client: 6 } });
  assert.match(
    textOf(linesOf(clientPanel, scene, 60, 3)),
    /6 lines back\n2\) 1\) "nested"\n {3}2\) "array"$/,
  );
});

test('the empty client panel shows a hint on how to send a command', () => {
  assert.match(
    textOf(linesOf(clientPanel, sceneOf(healthy()), 60, 3)),
    /\n: sends a command to n1/,
  );
});

test('a long reply is cut to its first lines, followed by a count of the omitted ones', () => {
  const reply = Array.from({ length: 1000 }, (_, at) => `${at + 1}) "x"`);
  const scene = sceneOf(healthy(), { transcript: [exchange('n1', 'keys *', reply)] });
  assert.match(textOf(linesOf(clientPanel, scene, 60, 3)), /\n200\) "x"\nand 800 more lines$/);
});

test('control characters in commands and replies do not corrupt the screen', () => {
  const evil = exchange('n1', 'get \x1b[2J', ['"\x1b[2J\x07"'], true);
  const [, command, reply] = textOf(
    linesOf(clientPanel, sceneOf(healthy(), { transcript: [evil] }), 60, 3),
  ).split('\n');
  assert.equal(command, 'n1> get \\x1b[2J');
  assert.equal(reply, '✗ "\\x1b[2J\\x07"');
});

test('a value keeps its spaces and letters, and a pushed message has no command above it', () => {
  const get = exchange('n1', 'get a', ['"Zoë  日本"']);
  const transcript = [get, { ...get, command: '', reply: ['1) "message"'] }];
  assert.match(
    textOf(linesOf(clientPanel, sceneOf(healthy(), { transcript }), 60, 4)),
    /\nn1> get a\n"Zoë {2}日本"\n1\) "message"$/,
  );
});
