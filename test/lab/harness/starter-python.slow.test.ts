import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';
import { starterOf } from '../../../src/programs/cli/cluster/lab/init-starter.ts';
import { testStarter } from './starter-tests.ts';

// On Windows, python3 may be a stub that offers to install Python and then fails, so try each name.
const runner = ['python3', 'python', 'py'].find(
  (name) => spawnSync(name, ['--version']).status === 0,
);
const skip = runner === undefined && 'Python is not installed';

test('the Python starter and its solution use only the syntax of the oldest Python that their README names', {
  skip,
}, () => {
  const files = [false, true].flatMap((isSolved) => [...starterOf('python', isSolved).files]);
  const minor = /Python 3\.(\d+) or later/.exec(new Map(files).get('README.md') ?? '')?.[1];
  assert.ok(minor);
  const parse = `import ast, sys; ast.parse(sys.stdin.buffer.read(), feature_version=(3, ${minor}))`;
  const errorsIn = (input: string) =>
    spawnSync(runner ?? '', ['-c', parse], { input, encoding: 'utf8' }).stderr;
  assert.match(errorsIn('try: pass\nexcept* OSError: pass\n'), /SyntaxError/);
  for (const [name, text] of files)
    if (name.endsWith('.py')) assert.equal(errorsIn(text), '', name);
});

testStarter({
  language: 'python',
  prepare: () => [runner ?? '', 'raft.py'],
  withOnMessage: (source) =>
    source.replace(
      'def on_election_timeout(self):',
      `def on_message(self, src, message):
        if message["count"] > 0:
            self.persist("custom")
        self.custom = {"count": message["count"] + (0 if self.custom is None else self.custom["count"])}
        self.send(src, {"type": "Pong", **self.custom})`,
    ),
  skip,
  withLine: (source, line) => source.replace('pass', line),
  changesInPlace: `print("é ✓")
        body = {"type": "ClientReply", "ok": True}
        self.send("c1", body)
        body["ok"] = False
        if self.log[2]["term"] == 1:
            self.log[2]["term"] = 2
        else:
            self.log[3]["command"]["key"] = "z"`,
  slips: [
    ['self.log[9]', /raft\.py", line \d+, in on_election_timeout.*IndexError/s],
    ['self.commitIndex = 1', /raft\.py", line.*self\.commitIndex does not exist.*commit_index/s],
    ['self.last_log_index = 1', /last_log_index follows self\.log/],
    ['self.persist("votedFor")', /raft\.py", line.*persist takes .*"voted_for"/s],
    ['self.persist(self.log)', /persist takes/],
    ['self.send("n2", {"type": "RequestVoteReply", "term": 1})', /has no voteGranted/],
    ['self.send("n1", {"type": "RequestVoteReply", "term": 1, "voteGranted": True})', /not a peer/],
    ['self.send("n2", {"term": 1})', /takes a dict with a "type"/],
    [
      'self.save_snapshot({"lastIncludedIndex": 2, "lastIncludedTerm": 1, "store": set()})',
      /raft\.py", line.*A set is not JSON/s,
    ],
    [
      'self.save_snapshot({"lastIncludedIndex": 2, "lastIncludedTerm": 1, "store": {}}); self.log[1]["term"]',
      /raft\.py", line.*entry is discarded/s,
    ],
    ['self.log = self.log[1:]', /has lost log\[0\]/],
    ['self.log.append(self.log[1:])', /self\.log\[4\] is \[/],
  ],
});
