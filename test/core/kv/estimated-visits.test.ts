/**
 * Tests the estimate of how many elements a command will process. A node uses it to reject commands that are too
 * expensive, and to keep slow commands from delaying its heartbeats.
 */

import assert from 'node:assert/strict';
import { before, test } from 'node:test';
import { assertPresent } from '../../../src/core/base/index.ts';
import { allCommands, findCommand } from '../../../src/core/kv/commands/table.ts';
import { estimatedVisits } from '../../../src/core/kv/costs/estimated-visits.ts';
import { fc } from '../../helpers/fast-check.ts';
import { MachineClient, show } from './transcript.ts';

const size = 5000;
const client = new MachineClient();
const { store } = client.machine;

before(() => {
  const members = Array.from({ length: size }, (_, at) => `m${at}`);
  client.run(['rpush', 'l', ...members]);
  client.run(['sadd', 's', ...members]);
  client.run(['hset', 'h', ...members.flatMap((member) => [member, 'v'])]);
  client.run(['hset', 'small', 'f', 'v']);
  client.run(['zadd', 'z', ...members.flatMap((member, at) => [`${at}`, member])]);
  for (const at of members.keys()) client.run(['xadd', 'x', `${at + 1}-0`, 'f', 'v']);
  client.run(['geoadd', 'g', ...members.flatMap((member, at) => [`${at / 100}`, '40', member])]);
  client.run(['xgroup', 'create', 'x', 'ended', '$']);
  client.run(['xgroup', 'create', 'x', 'read', '0']);
  client.run(['xreadgroup', 'group', 'read', 'c', 'streams', 'x', '>']);
});

function estimate(line: string): number {
  const [name = '', ...args] = line.split(' ');
  return estimatedVisits(assertPresent(findCommand(name), name), store, args);
}

test("estimatedVisits never throws, whatever the command's arguments", async () => {
  const specs = [...allCommands()];
  const keys = ['l', 's', 'h', 'z', 'x', 'g'];
  const words = ['0', '-1', '2', 'foo', '(', '-', '+', '>', '$', 'c', 'read', '1e999'].concat(
    'count limit byscore bylex streams group maxlen minid ~ idle full delconsumer stream'.split(
      ' ',
    ),
  );
  const args = fc.array(fc.constantFrom(...keys, ...words), { maxLength: 8 });
  await fc.assert(
    fc.property(fc.constantFrom(...specs), fc.constantFrom(...keys), args, (spec, key, rest) => {
      for (const given of [[key, ...rest], rest]) {
        // Without an offset, SETBIT and BITFIELD count minus one field. Released rule sets must keep that estimate.
        const hasNoOffset = /^(setbit|bitfield)$/.test(spec.name) && given.length < 2;
        const visits = estimatedVisits(spec, store, given);
        assert.ok(hasNoOffset ? visits === -1 : visits >= 0, `${visits} visits`);
      }
    }),
    { numRuns: 5000 },
  );
});

test('the cost estimate for SORT includes one lookup per GET pattern and returned element', () => {
  const patterns = ' get k*'.repeat(100);
  assert.equal(estimate('sort_ro s alpha'), size);
  assert.equal(estimate(`sort_ro s alpha${patterns}`), size + 100 * size);
  assert.equal(estimate(`sort s limit 0 10${patterns} store d`), size + 100 * 10);
  assert.equal(estimate(`sort s limit 0 1 limit 4990 -1${patterns}`), size + 100 * 10);
});

test('XADD accepts a field that has the name of an option, such as MINID', () => {
  assert.match(show(client.run(['xadd', 'x', '*', 'minid', 'none'])), /^"\d+-0"$/);
});

for (const line of [
  'ltrim l 0 4999',
  'ltrim l -4999 -1',
  'lpos l none maxlen 10',
  'lmpop 2 none small left count 9999999',
  'zrange z 0 10',
  'zrangestore d z 0 10',
  'zrangebyscore z 5 10',
  'geosearch g fromlonlat 0 40 byradius 1 km',
  'georadius_ro g 90 0 1 km',
  'xadd x * maxlen 7',
  'xadd x maxlen 5000 * f v',
  'xrange x 4990 +',
  'xrevrange x + 4990',
  'xread streams x 4990',
  'xread block 0 streams x $',
  'xreadgroup group ended c streams x >',
  'xreadgroup group read c streams x >',
  'xautoclaim x ended c 0 0',
  'xpending x read - + 10',
  'xpending x read',
  'xgroup createconsumer x read d',
  'xinfo stream x',
  'xinfo stream x full',
])
  test(`the cost estimate for "${line}" is low: at most 100 elements accessed`, () => {
    const visits = estimate(line);
    assert.ok(visits <= 100, String(visits));
  });

for (const line of [
  'ltrim l 0 0',
  'ltrim l -999999 0',
  'blmpop 0 1 l left count 5000',
  'bzmpop 0 1 z min count 5000',
  'hrandfield small -5000',
  'geosearch g fromlonlat 25 40 byradius 9999 km',
  'hscan h 0 match count count 5000',
  'lpos l none maxlen 0',
  'xadd x nomkstream maxlen 1 * f v',
  'xtrim x minid 9999',
  'xread streams x 0',
  'xreadgroup group read c streams x 0',
  'xautoclaim x read c 0 0 count 5000',
  'xpending x read - + 5000',
  'xpending x read idle 99 - + 10',
  'xgroup delconsumer x read c',
  'xinfo stream x full count 0',
])
  test(`the cost estimate for "${line}" is high: thousands of elements accessed`, () => {
    const visits = estimate(line);
    assert.ok(visits >= size - 10, String(visits));
  });
