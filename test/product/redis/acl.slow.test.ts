/**
 * Sends the same ACL commands to a node and to redis-server 7.2, and compares all replies. Also checks the recordings
 * of Redis's categories and rules. `RECORD=1 npm test -- redis/acl` records them again.
 */

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, type TestContext, test } from 'node:test';
import { checkRecording } from '../../core/kv/recordings.ts';
import { type CleanupScope, temporaryFolder } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';
import {
  aclRecorder,
  categoriesTable,
  categoryLines,
  ruleAnswers,
  rulesTable,
} from '../../node/server/acl-answers.ts';
import { TestClient } from '../../node/server/test-client.ts';
import { startLeader } from '../../node/server/test-node.ts';
import { RedisPeer } from './peers.ts';
import { replyText } from './reply-text.ts';

const skip = missing('redis-server');
const redis = skip ? null : RedisPeer.start({ after });

/**
 * Each line is a command, in which a quoted word may contain spaces. A failed AUTH is followed by a
 * successful one, because only Redis keeps the previous user logged in after a failure.
 */
const dialogues: Readonly<Record<string, string>> = {
  'COMMAND GETKEYSANDFLAGS': `
    command getkeysandflags set a 1
    command getkeysandflags set a 1 get
    command getkeysandflags getset a 1
    command getkeysandflags mset a 1 b 2
    command getkeysandflags msetnx a 1 b 2
    command getkeysandflags append a 1
    command getkeysandflags incr a
    command getkeysandflags get a
    command getkeysandflags mget a b
    command getkeysandflags strlen a
    command getkeysandflags exists a b
    command getkeysandflags del a b
    command getkeysandflags rename a b
    command getkeysandflags renamenx a b
    command getkeysandflags copy a b
    command getkeysandflags move a 1
    command getkeysandflags expire a 1
    command getkeysandflags bitop and a b c
    command getkeysandflags bitfield a get u8 0
    command getkeysandflags bitfield a set u8 0 1
    command getkeysandflags lpush a 1
    command getkeysandflags lpop a
    command getkeysandflags lmove a b left right
    command getkeysandflags blmpop 1 2 a b left
    command getkeysandflags ltrim a 0 1
    command getkeysandflags sort a by x get y store b
    command getkeysandflags smove a b 1
    command getkeysandflags sinterstore a b c
    command getkeysandflags sunionstore a b c
    command getkeysandflags zadd a 1 b
    command getkeysandflags zincrby a 1 b
    command getkeysandflags zrangestore a b 0 1
    command getkeysandflags zunionstore a 2 b c
    command getkeysandflags zrem a 1
    command getkeysandflags geosearchstore a b fromlonlat 1 1 byradius 1 m
    command getkeysandflags georadius a 1 1 1 m store b
    command getkeysandflags hset a 1 2
    command getkeysandflags hsetnx a 1 2
    command getkeysandflags hdel a 1
    command getkeysandflags pfcount a b
    command getkeysandflags pfmerge a b c
    command getkeysandflags xadd a * b c
    command getkeysandflags xread streams a b 0 0
    command getkeysandflags xreadgroup group g c streams a 0
    command getkeysandflags xgroup create a g 0
    command getkeysandflags xgroup destroy a g
    command getkeysandflags xgroup setid a g 0
    command getkeysandflags object encoding a
    command getkeysandflags eval x 2 a b c
    command getkeysandflags fcall_ro x 1 a
    command getkeysandflags ping
    command getkeysandflags nonsense a`,
  'ACL and AUTH commands with only the default user': `
    acl whoami
    acl list
    acl users
    acl cat
    acl getuser default
    acl getuser nobody
    auth x
    auth default x
    auth nobody x
    auth default x
    acl deluser default
    acl deluser nobody
    acl genpass 0
    acl genpass 4097
    acl cat nothing
    acl nothing
    acl setuser
    acl dryrun nobody get a
    acl log reset`,
  'ACL SETUSER with valid rules': `
    acl setuser ann
    acl getuser ann
    acl setuser ann on >sesame ~k* %R~r* %W~w* %RW~b &news +@read
    acl getuser ann
    acl list
    acl setuser ann +set +get|x -get +@all -@dangerous resetkeys resetchannels
    acl getuser ann
    acl setuser ann <wrong
    acl setuser ann <sesame
    acl setuser ann nopass allkeys allchannels nocommands
    acl list
    acl setuser ann reset
    acl users
    acl setuser "a b"`,
  'the flag sanitize-payload, and key patterns that are given twice': `
    acl setuser ann skip-sanitize-payload nopass %R~a ~b %W~a %R~b %W~c %W~c +incr (%W~d %R~d)
    acl getuser ann
    acl dryrun ann incr a
    acl setuser ann on >sesame %R~c
    acl list
    acl setuser ann sanitize-payload
    acl getuser ann
    acl setuser ann skip-sanitize-payload reset
    acl list`,
  'ACL SETUSER with invalid rules': `
    acl setuser ann nonsense
    acl setuser ann +nothing
    acl setuser ann +@nothing
    acl setuser ann -@nothing
    acl setuser ann #zz
    acl setuser ann !zz
    acl setuser ann %X~a
    acl setuser ann "~a b"
    acl setuser ann ~* ~a
    acl setuser ann &* &a
    acl setuser ann (+get
    acl setuser ann (nonsense)
    acl getuser ann`,
  'a user with ACL selectors': `
    acl setuser ann on nopass +get ~a (+set ~b) "(+@read" "~c)"
    acl getuser ann
    acl list
    acl dryrun ann get a
    acl dryrun ann get b
    acl dryrun ann set b 1
    acl dryrun ann set a 1
    acl dryrun ann mget c c
    acl dryrun ann del a
    acl dryrun ann nothing a
    acl dryrun ann get
    acl setuser ann clearselectors
    acl dryrun ann set b 1`,
  'ACL DRYRUN with read-only and write-only key patterns': `
    acl setuser ann on nopass +@all %R~r %W~w ~b
    acl dryrun ann get r
    acl dryrun ann get w
    acl dryrun ann set w 1
    acl dryrun ann set w 1 get
    acl dryrun ann set r 1
    acl dryrun ann incr w
    acl dryrun ann incr b
    acl dryrun ann exists w
    acl dryrun ann copy r w
    acl dryrun ann copy w r
    acl dryrun ann rename b w
    acl dryrun ann rename r w
    acl dryrun ann bitop and w r r
    acl dryrun ann bitop and r w
    acl dryrun ann zunionstore w 2 r b
    acl dryrun ann zunionstore w 2 r w
    acl dryrun ann sinterstore w r
    acl dryrun ann sort r store w
    acl dryrun ann sort r store x
    acl dryrun ann xread streams r w 0 0
    acl dryrun ann xreadgroup group streams me streams x >
    acl dryrun ann georadius r 1 1 1 km store r
    acl dryrun ann lmpop 1 r left
    acl dryrun ann blpop b r 0
    acl dryrun ann eval x 1 r
    acl dryrun ann eval_ro x 1 r
    acl dryrun ann object encoding x
    acl dryrun ann xgroup create x g 0
    acl dryrun ann watch x
    acl dryrun ann mset w 1 x 1`,
  'commands that the user has no permission for': `
    acl setuser ann on >sesame ~k* &news* +@all -@dangerous -incr +config|get
    set k1 1
    auth ann wrong
    auth ann sesame
    acl whoami
    get k1
    get x
    mget k1 x
    incr k1
    keys *
    config set port 1
    acl list
    get
    nothing
    publish news1 x
    publish other x
    subscribe other
    psubscribe *
    multi
    get x
    get k1
    exec
    multi
    set k2 2
    exec
    eval "return redis.call('get', KEYS[1])" 1 k1
    eval "return redis.pcall('incr', 'k1')" 0
    eval "return redis.pcall('get', 'x')" 0
    eval "return redis.pcall('publish', 'other', 'x')" 0
    eval "return redis.call('set', 'k3', '3')" 0
    eval_ro "return redis.call('get', 'k3')" 0
    eval_ro "return redis.pcall('get', 'x')" 0
    eval "return 1" 1 x
    auth default x
    acl whoami`,
  'AUTH as a disabled user': `
    acl setuser ann off nopass +@all ~*
    auth ann x
    auth default x
    acl setuser ann on
    auth ann x
    acl setuser ann off
    acl whoami
    auth default x`,
};

for (const [when, dialogue] of Object.entries(dialogues)) {
  test(`replies match those of Redis for ${when}`, { skip }, async (t) => {
    const peer = (await redis) ?? assert.fail('Redis has not started');
    const ours = await RedisPeer.connect(t, (await startLeader(t)).port);
    await peer.ask([['auth', 'default', 'x'], ['flushall'], ['acl', 'deluser', 'ann', 'bob']]);
    const calls = dialogue.trim().split(/\n\s*/);
    const said = { ours: [] as string[], theirs: [] as string[] };
    for (const call of calls) {
      const words = [...call.matchAll(/"([^"]*)"|(\S+)/g)].map(
        ([, quoted, word]) => quoted ?? word ?? '',
      );
      const [[our], [their]] = await Promise.all([ours.ask([words]), peer.ask([words])]);
      assert.ok(our && their);
      said.ours.push(`${call} -> ${replyText(our)}`);
      said.theirs.push(`${call} -> ${replyText(their)}`);
    }
    assert.deepEqual(said.ours, said.theirs);
  });
}

/** Starts Redis as a Sentinel, because only then does it have the command SENTINEL. */
async function startSentinel(t: CleanupScope): Promise<RedisPeer> {
  const file = join(temporaryFolder(t), 'sentinel.conf');
  writeFileSync(file, '');
  return RedisPeer.launch(t, [file, '--sentinel']);
}

async function connectTo(t: TestContext, peer: RedisPeer): Promise<TestClient> {
  return TestClient.connect(t, peer.port);
}

test('commands and subcommands have the recorded ACL categories in real Redis', {
  skip,
}, async (t) => {
  const peer = await RedisPeer.start(t);
  const ofSentinel = await categoryLines(await connectTo(t, await startSentinel(t)));
  const lines = [
    ...(await categoryLines(await connectTo(t, peer))),
    ...ofSentinel.filter((line) => line.startsWith('sentinel')),
  ];
  const answers = lines.sort().map((line) => ({ call: 'command', answer: line }));
  checkRecording(categoriesTable, answers, aclRecorder);
});

test('real Redis gives the recorded replies to the rules of ACL SETUSER', { skip }, async (t) => {
  const client = await connectTo(t, await RedisPeer.start(t));
  checkRecording(rulesTable, await ruleAnswers(client), aclRecorder);
});
