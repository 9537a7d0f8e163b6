/**
 * Tests the text of the HELP subcommands. A script can store that text, so each version of the command rules must keep
 * the text that it was released with, or old logs would replay differently.
 */

import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { test } from 'node:test';
import type { Reply } from '../../../src/core/base/index.ts';
import { allCommands, findCommand } from '../../../src/core/kv/index.ts';
import { newMachine } from '../../helpers/machines.ts';
import { dated, run } from './transcript.ts';

/** For each command, the SHA-1 of its HELP text in release 0.3.0. */
const released: Readonly<Record<string, string>> = {
  object: '890276530f1d66930353434ce4c86c91c15b219d',
  xgroup: '4b7de48ecdfe2f4530a155e6aa586ede29ae74df',
  xinfo: '16b51899efc09f576f797b53508d79e7942f3c7e',
  script: '66cb8ad7208ed471c9036182205a67d645e2c418',
  function: '725bbb716dd731947b8815b7effb979a08456b6a',
};

function textOf(reply: Reply): string {
  if (reply.type === 'array') return reply.items.map(textOf).join('\n');
  return reply.type === 'simple' ? reply.text : assert.fail(`not a line of help: ${reply.type}`);
}

const sha1 = (text: string) => createHash('sha1').update(text).digest('hex');

/**
 * Runs HELP in a writing transaction, which goes through the log, and returns the text of the HELP.
 */
function loggedHelp(name: string, ruleSet?: number): string {
  const words = `transaction 0 2 ${name} help 3 set k v`.split(' ');
  return textOf(run(newMachine({ ruleSet }), words, dated)).replace(/\nOK$/, '');
}

test('HELP commands in log entries of versions 1 to 3 still return the text that release 0.3.0 returned', () => {
  const names = [...allCommands()].filter(({ help }) => help).map(({ name }) => name);
  for (const ruleSet of [1, 2, 3])
    assert.deepEqual(
      Object.fromEntries(names.map((name) => [name, sha1(loggedHelp(name, ruleSet))])),
      released,
    );
});

test('a HELP command in a log entry of the latest version returns the current help text', () => {
  for (const name of Object.keys(released))
    assert.equal(loggedHelp(name), findCommand(name)?.help?.join('\n'));
});

// Once version 4 of the command rules is released, its help text must not change. To edit the text after that, keep the
// old text in released-help.ts, and add a new version of the rules for the new text.
test('the HELP texts for log entries of version 4 have not changed, so that existing logs replay identically', () => {
  const texts = Object.keys(released).map((name) => loggedHelp(name, 4));
  assert.equal(sha1(texts.join('\n')), 'dc4c51d63cc896843a4be29ea1d3ede7e1b6e323');
});

test("a script replayed from an older release's log gets that release's HELP text", () => {
  const machine = newMachine({ ruleSet: 3 });
  const script = `local lines = redis.call('object', 'help')
    for at, line in ipairs(lines) do lines[at] = line.ok end
    redis.call('set', 'k', table.concat(lines, '\\n'))`;
  run(machine, ['eval', script, '0'], dated);
  assert.equal(sha1(machine.store.get('k') ?? ''), released.object);
  const spec = findCommand('object') ?? assert.fail();
  assert.equal(textOf(machine.read({ spec, args: ['help'] })), spec.help?.join('\n'));
});
