import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { MemberLink } from '../../../src/node/runtime/member-links.ts';
import {
  repeatMsMin,
  UnreachedMembers,
  unreachedMsMin,
} from '../../../src/node/runtime/unreached-members.ts';
import { n2, n3 } from '../../core/raft/node.ts';

function members(...linked: boolean[]): MemberLink[] {
  return [n2, n3].map((id, at) => ({
    id,
    addresses: [at + 1, at + 7].map((port) => ({ host: 'a', port })),
    isLinked: linked[at] ?? false,
  }));
}

test('a node that cannot reach any member warns after a delay, and repeats the warning later', () => {
  const unreached = new UnreachedMembers();
  assert.equal(unreached.check(0, members(), true), null);
  assert.equal(unreached.check(unreachedMsMin - 1, members(), true), null);
  const text = unreached.check(unreachedMsMin, members(), true);
  assert.match(text ?? '', /^cannot reach n2 at a:1 and a:7, n3 at a:2 and a:8; .*-join/);
  assert.equal(unreached.check(unreachedMsMin + 1, members(), true), null);
  assert.equal(unreached.check(unreachedMsMin + repeatMsMin, members(), true), text);
});

test('a leaderless node warns about the members that it cannot reach, even if it can reach others', () => {
  const unreached = new UnreachedMembers();
  unreached.check(0, members(true), false);
  assert.match(unreached.check(unreachedMsMin, members(true), false) ?? '', /reach n3 at a:2/);
});

test('a node does not warn about unreachable members while it has a leader and a connected peer', () => {
  const unreached = new UnreachedMembers();
  unreached.check(0, members(true), true);
  assert.equal(unreached.check(unreachedMsMin, members(true), true), null);
  unreached.check(unreachedMsMin, members(), true);
  unreached.check(unreachedMsMin + 1, members(true), true);
  assert.equal(unreached.check(2 * unreachedMsMin, members(), true), null);
  assert.equal(unreached.check(10 * unreachedMsMin, [], false), null, 'a cluster of one');
});
