/** Tests characters that arrive in one read, from a terminal without bracketed paste. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Controls } from '../../../src/screens/tui/input/controls.ts';
import { noGuide } from '../../../src/screens/tui/panels/guide.ts';
import { keyNames } from '../../../src/screens/tui/terminal/keys.ts';
import { fc } from '../../helpers/fast-check.ts';
import { FakeCluster, healthy } from './fixtures.ts';

/** Returns the actions that the input caused, and the text left in the prompt. */
function outcomeOf(reads: readonly string[], isGuided = false) {
  const cluster = new FakeCluster(healthy());
  const { connect, sendCommand } = cluster;
  const others: string[] = [];
  const press = (key: string) => key === 'Enter' && others.push('go') > 0;
  const guide = isGuided ? { guide: { ...noGuide, press } } : {};
  const controls = new Controls(
    { cluster, connect, sendCommand, quitMode: 'stop', ...guide },
    { redraw: () => {}, suspend: () => {}, quit: () => others.push('quit') },
  );
  for (const keys of reads.map(keyNames)) {
    if (keys.length === 1) controls.press(keys);
    else controls.pressTogether(keys);
  }
  controls.stop();
  const { prompt } = controls.current();
  const intents = cluster.intents.map((it) =>
    'target' in it ? `${it.type} ${it.target}` : it.type,
  );
  const sent = cluster.commands.map(([node, words]) => `${node}> ${words.join(' ')}`);
  return {
    done: [...intents, ...sent, ...others],
    line: prompt && 'text' in prompt && prompt.text,
  };
}

test('pasted words do not trigger keyboard shortcuts, even in a terminal without bracketed paste', () => {
  for (const text of ['exit', 'box', 'xx', 'ax', '2x', 'jq', 'dy', 'Linux', 'x\r', 'kill n1\r']) {
    assert.deepEqual(outcomeOf([text]).done, [], text);
  }
  assert.deepEqual(outcomeOf(['a\r'], true).done, []);
});

test('random pasted text does not accidentally kill a node or quit the UI', async () => {
  const piece = fc.constantFrom(...'xLqdy:jk2/ \rac', 'kill n1', 'remove n2', 'quit');
  const text = fc.array(piece, { minLength: 2, maxLength: 5 }).map((all) => all.join(''));
  await fc.assert(
    fc.property(text, fc.boolean(), (pasted, isGuided) => {
      fc.pre(!/^(?:[2jk]*[jk][xL]|:q\r)$/.test(pasted));
      const { done } = outcomeOf([pasted], isGuided);
      assert.doesNotMatch(done.join('\n'), /^(?:kill|remove|quit|go)/m);
    }),
    { numRuns: 500 },
  );
});

test('a pasted ":kill n2" stays in the prompt until Enter is pressed separately', () => {
  assert.deepEqual(outcomeOf([':kill n2\r']), { done: [], line: 'kill n2' });
  assert.deepEqual(outcomeOf([':kill n2\r', '\r']).done, ['kill n2']);
});

test('fast or repeated keystrokes are not mistaken for pasted text when the terminal delivers them together', () => {
  assert.deepEqual(outcomeOf(['1kjjx']).done, ['kill n3']);
  assert.deepEqual(outcomeOf(['c2']).done, ['cut']);
  assert.deepEqual(outcomeOf(['ssss']).done, Array(4).fill('snapshot n1'));
  assert.deepEqual(outcomeOf([':n2> set x 1\r']).done, ['n2> set x 1']);
  assert.deepEqual(outcomeOf([':', 'kill n', '2\r']).done, ['kill n2']);
});

test('keyboard shortcuts still work after ":set a 1" and Enter arrive in a single read from the terminal', () => {
  assert.deepEqual(outcomeOf([':set a 1\r', 'j', 'x']).done, ['kill n2', 'n1> set a 1']);
});
