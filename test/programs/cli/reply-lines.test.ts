/** How replies are shown, compared with redis-cli. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { RespReply } from '../../../src/node/client/index.ts';
import { isFailure, replyLines } from '../../../src/screens/picture/index.ts';

const bulk = (bytes: string): RespReply => ({ type: 'bulk', bytes });
const integer = (value: number): RespReply => ({ type: 'integer', value });
const array = (...items: readonly RespReply[]): RespReply => ({ type: 'array', items });

const shown: readonly (readonly [RespReply, readonly string[]])[] = [
  [{ type: 'simple', text: 'OK' }, ['OK']],
  [{ type: 'error', text: 'ERR no' }, ['(error) ERR no']],
  [{ type: 'error', text: 'ERR no \xc3\xa0' }, ['(error) ERR no à']],
  [{ type: 'simple', text: '\xc3\xa0' }, ['à']],
  [integer(7), ['(integer) 7']],
  [{ type: 'null' }, ['(nil)']],
  [bulk('a "b"\n\\'), ['"a \\"b\\"\\n\\\\"']],
  [bulk('\xc3\xa0'), ['"à"']],
  [bulk('a\xff\x00'), ['"a\\xff\\x00"']],
  [bulk('\x1b[2J'), ['"\\x1b[2J"']],
  [array(), ['(empty array)']],
  [array(bulk('a'), integer(1)), ['1) "a"', '2) (integer) 1']],
  [array(array(bulk('a'), bulk('b')), bulk('c')), ['1) 1) "a"', '   2) "b"', '2) "c"']],
  [{ type: 'map', pairs: [[bulk('a'), integer(1)]] }, ['1# "a" => (integer) 1']],
  [bulk('\xc2\x9b\xe2\x80\xae'), ['"\\xc2\\x9b\\xe2\\x80\\xae"']],
  [{ type: 'error', text: 'ERR \x1b[2J' }, ['(error) ERR \\x1b[2J']],
  [{ type: 'bulk', bytes: 'a\r\n\x1bb\r\n', resp3: 'text' }, ['a', '\\x1bb']],
];

for (const [reply, lines] of shown) {
  test(`${JSON.stringify(reply)} is formatted as in redis-cli`, () => {
    assert.deepEqual(replyLines(reply), lines);
  });
}

test('an error reply counts as a failed command, and a null reply does not', () => {
  assert.ok(isFailure({ type: 'error', text: 'ERR no' }));
  assert.ok(!isFailure({ type: 'null' }));
});
