/** Which runs `explore` plans for the commands that it has recorded, and how it knows them again. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fitsPattern, type SeenCommand } from '../../../src/engines/cluster/index.ts';
import { CommandSplitter } from '../../../src/engines/cluster/primary/command-splitter.ts';
import { encodeRequest } from '../../../src/node/resp/index.ts';
import { toExploreSettings } from '../../../src/programs/library/explore/explore-options.ts';
import {
  dependsOnTiming,
  type FaultName,
  formatTarget,
  Plan,
  parseTarget,
} from '../../../src/programs/library/explore/plan.ts';

/** A command that ends with `?` had an empty reply, and one with `!` had none. One that begins with `<` was waiting. */
function recorded(line: string) {
  const commands = line.split('; ').map(
    (text): SeenCommand => ({
      text: text.replace(/^<|[?!]$/g, ''),
      wasWaiting: text.startsWith('<'),
      reply: text.endsWith('?') ? 'empty' : text.endsWith('!') ? 'none' : 'value',
    }),
  );
  return { commands, earlier: [] };
}

const planOf = (line: string, fault: FaultName) => new Plan(recorded(line).commands, [fault]);
const targetsOf = (plan: Plan) =>
  plan.runs.map((run) => formatTarget(plan.targetOf(run)).replace(/^\S+ /, '')).join('; ');

test('each command gets the faults that can hit it, but a poll that finds nothing new only twice', () => {
  for (const [line, fault, targets] of [
    ['INCR a; INCR a; INCR a; INCR b', 'hang', 'INCR a #1; INCR a #2; INCR a #3; INCR b #1'],
    [
      'GET a; PING; GET a; GET a; SET b; GET a',
      'hang',
      'GET a #1; PING #1; GET a #2; SET b #1; GET a #4',
    ],
    [
      'RPOP q?; RPOP q?; RPOP q?; RPOP q',
      'lost-reply',
      'RPOP q #1 empty; RPOP q #2 empty; RPOP q #1',
    ],
    ['<BRPOP q; LPUSH q; BRPOP q!', 'lost-reply', 'BRPOP q #1; LPUSH q #1'],
    ['<BRPOP q; LPUSH q; BRPOP q!', 'outage', 'LPUSH q #1; BRPOP q #1'],
    ['EVAL a; EVALSHA a', 'demotion', 'EVAL a #1; EVALSHA a #2'],
  ] as const)
    assert.equal(targetsOf(planOf(line, fault)), targets, line);
});

test('a part of a key is random only if a new command has taken the place of the recorded one', () => {
  for (const [first, later, targets] of [
    ['SET lock:x7:own; GET a', 'SET lock:k2:own; GET a', 'SET lock:*:own #1; GET a #1'],
    [
      'SET o:1; SET o:2; SET p:3',
      'SET o:4; SET o:5; SET p:6',
      'SET o:* #1; SET o:* #2; SET p:* #1',
    ],
    ['SET once; SET a', 'SET a', 'SET once #1; SET a #1'],
    ['SET x', 'DEL y; MULTI SET z', 'SET x #1'],
    ['MULTI SET x', 'MULTI DEL y; MULTI SET z', 'MULTI SET * #1'],
  ] as const) {
    const plan = planOf(first, 'hang');
    assert.equal(plan.learnRandomParts(recorded(later)), targets.includes('*'), first);
    assert.equal(targetsOf(plan), targets);
    assert.equal(plan.learnRandomParts(recorded(later)), false);
  }
  assert.deepEqual(
    ['SET a:1', 'SET a:1:b', 'SET b:1'].map((text) => fitsPattern(text, 'SET a:*')),
    [true, false, false],
  );
});

test('a miss is put down to timing only if the command came at all, or if clients send it by themselves', () => {
  const excused = (pattern: string) =>
    dependsOnTiming(parseTarget(`hang ${pattern} #2`), {
      ...recorded('GET a'),
      earlier: ['GET b'],
    });
  assert.deepEqual(
    ['GET a', 'GET b', 'PING', 'CLIENT SETINFO', 'GET c', 'WATCH c', 'MULTI SET c'].map(excused),
    [true, true, true, true, false, false, false],
  );
});

test('the value of `only` names its run whatever the key looks like', () => {
  for (const only of ['lost-reply SET a b #2 #3 empty', 'hang PING #1', 'outage GET "é":* #12'])
    assert.equal(formatTarget(parseTarget(only)), only);
});

test('commands are named without passwords or values, however their bytes are cut', () => {
  const lines =
    'auth secret; hello 3 auth me secret; set a\x1b secret; multi; incr a; incr b; exec; eval x 1 k v; script load x; publish news secret';
  const bytes = Buffer.from(
    lines
      .split('; ')
      .map((line) => encodeRequest(line.split(' ')))
      .join(''),
  );
  for (let cut = 0; cut <= bytes.length; cut += 1) {
    const splitter = new CommandSplitter(7);
    const pieces = [bytes.subarray(0, cut), bytes.subarray(cut)].flatMap((chunk) => [
      ...splitter.split(chunk),
    ]);
    assert.equal(pieces.map((piece) => piece.bytes).join(''), String(bytes));
    assert.deepEqual(
      pieces.flatMap(({ command }) => command?.text ?? []),
      ['AUTH', 'HELLO', 'SET a\\x1b', 'MULTI INCR a', 'EVAL k', 'SCRIPT load', 'PUBLISH news'],
    );
  }
});

test('explore() refuses options that it does not know, and values that it cannot use', () => {
  for (const [options, message] of [
    [{ hangms: 5 }, /no option hangms; the nearest is hangMs/],
    [{ faults: ['kill'] }, /some of lost-request, lost-reply, demotion, outage, hang/],
    [{ faults: [] }, /some of/],
    [{ faults: 'hang' }, /a list/],
    [{ outageMs: -1 }, /a number of milliseconds/],
    [{ maxRuns: 0 }, /a whole number/],
    [{ only: 'lost-reply' }, /copied from a failure/],
    [5000, /an object/],
  ] as const)
    assert.throws(() => toExploreSettings(options as never), { code: 'LETO_BAD_OPTION', message });
});
