import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { writeNewFiles } from '../../../src/programs/cli/cluster/lab/init-files.ts';
import { starterOf } from '../../../src/programs/cli/cluster/lab/init-starter.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { testStarter } from './starter-tests.ts';

const skip = spawnSync('go', ['version']).status !== 0 && 'Go is not installed';

/**
 * Go serializes these struct fields with zero values even where the protocol does not require them.
 */
const zeroFields: Record<string, object> = {
  AppendEntriesReply: { matchIndex: 0 },
  ClientReply: { value: null },
};

function prepare(cwd: string): string[] {
  execFileSync('go', ['build'], { cwd });
  return ['./raft'];
}

testStarter({
  language: 'go',
  skip,
  prepare,
  value: 'é ✓ <\u0000',
  asWritten(line) {
    assert.ok(line.body);
    const body: { type: string; leaderId?: unknown } = {
      ...zeroFields[line.body.type],
      ...line.body,
    };
    if (body.type === 'ClientReply' && body.leaderId === null) delete body.leaderId;
    return { ...line, body };
  },
  withLine: (source, line) =>
    source.replace('OnElectionTimeout() {}', `OnElectionTimeout() { ${line} }`),
  withOnMessage: (source) =>
    source.replace(
      'type Custom struct{}',
      `type Custom struct{ Count int \`json:"count"\` }
      type Ping struct{ Count int }
      type Pong struct{ Custom }
      func (r *Raft) OnMessage(from string, message Message) {
        ping := Decode[Ping](message)
        if ping.Count > 0 { r.Persist("Custom") }
        r.Custom.Count += ping.Count
        r.Send(from, Pong{r.Custom})
      }`,
    ),
  changesInPlace: `
    fmt.Println("é ✓")
    body := &ClientReply{OK: true}
    r.Send("c1", body)
    body.OK = false
    if r.Log[2].Term == 1 { r.Log[2].Term = 2 } else { r.Log[3].Command.Key = "z" }`,
  slips: [
    [
      'r.SaveSnapshot(Snapshot{LastIncludedIndex: 2}); r.SaveSnapshot(Snapshot{})',
      /must not replace a later one.*\n.*raft\.go:\d+/,
    ],
    ['r.Snapshot.LastIncludedIndex = 1', /Call r\.SaveSnapshot/],
    [
      '_ = r.Log[9]',
      /index out of range.*\n +at \(\*Raft\)\.OnElectionTimeout \(raft\.go:\d+\)\n$/,
    ],
    ['r.Log = r.Log[:5]', /slice bounds out of range/],
    ['r.Log = r.Log[1:]', /has lost Log\[0\]/],
    ['r.Persist(r.VotedFor)', /Persist takes .*"VotedFor".*\n.*raft\.go:\d+/],
    ['r.Send("n1", RequestVoteReply{})', /not a peer/],
    ['r.Send("n2", RequestVoteReply{})', /Set its Term.*\n.*raft\.go:\d+/],
    ['r.Send("n2", nil)', /takes a named struct/],
    ['type Ping struct{ round int }; r.Send("n2", Ping{})', /Ping\.round would be lost/],
    ['type Ping struct{ Type int }; r.Send("n2", Ping{})', /cannot have a field Type/],
    ['type Forward struct{ Command }; r.Send("n2", Forward{})', /cannot embed Command/],
    ['Decode[RequestVote](Message{Type: "Ping"})', /is a Ping, not a RequestVote/],
    ['go func() { select {} }()', /cannot start a goroutine/],
  ],
});

async function builtStarter(t: TestContext, edit = (source: string) => source) {
  const cwd = temporaryFolder(t);
  const files = new Map(starterOf('go', false).files);
  await writeNewFiles(cwd, files.set('raft.go', edit(files.get('raft.go') ?? '')));
  prepare(cwd);
  const input = '{"body":{"type":"Init"}}\n';
  return { cwd, start: () => spawnSync('./raft', { cwd, input, encoding: 'utf8' }) };
}

test("a student's Go program refuses to start if a source file was changed or added since the last build", {
  skip,
}, async (t) => {
  const { cwd, start } = await builtStarter(t);
  for (const [name, text] of Object.entries({ 'raft.go': '\n', 'votes.go': 'package main\n' })) {
    appendFileSync(join(cwd, name), text);
    const { status, stderr } = start();
    assert.equal(status, 1);
    assert.match(stderr, /Run "go build"/);
    prepare(cwd);
    assert.equal(start().status, 0);
  }
});

test("a student's Go program refuses to start if it redeclares a field of the starter code, such as votedFor", {
  skip,
}, async (t) => {
  const { start } = await builtStarter(t, (source) =>
    source.replace('\tNode\n', 'Node; votedFor int\n'),
  );
  assert.match(start().stderr, /Remove the field votedFor from Raft\. Node has VotedFor/);
});
