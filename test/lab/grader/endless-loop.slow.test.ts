/** Tests that the lab's starter code in each language reports the line at which a student's handler is stuck in a loop. */

import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { test } from 'node:test';
import { writeNewFiles } from '../../../src/programs/cli/cluster/lab/init-files.ts';
import { starterOf } from '../../../src/programs/cli/cluster/lab/init-starter.ts';
import { endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { missing, pythonName } from '../../helpers/tools.ts';

const init = {
  type: 'Init',
  nodeId: 'n1',
  nodeIds: ['n1'],
  currentTerm: 0,
  votedFor: null,
  log: [],
};

for (const [language, [program, ...words], loop, place, skip] of [
  [
    'js',
    [process.execPath, 'raft.mjs'],
    ['console.log(', 'for (;;); console.log('],
    /onStart \(raft\.mjs:\d+/,
    false,
  ],
  [
    'python',
    [pythonName(), 'raft.py'],
    ['print(', 'while True: len('],
    /raft\.py", line \d+, in on_start/,
    missing(pythonName()),
  ],
  [
    'go',
    ['./raft'],
    ['fmt.Println(', 'for {}; fmt.Println('],
    /OnStart \(raft\.go:\d+/,
    missing('go'),
  ],
] as const) {
  test(`the lab's ${language} starter code prints the file and line at which a student's handler loops forever`, {
    skip,
  }, async (t) => {
    const cwd = temporaryFolder(t);
    const { files, ownFile } = starterOf(language, false);
    await writeNewFiles(
      cwd,
      new Map(files).set(ownFile, files.get(ownFile)?.replace(loop[0], loop[1]) ?? ''),
    );
    if (language === 'go') execFileSync('go', ['build'], { cwd });
    const child = endWithTest(t, spawn(program, words, { cwd }));
    child.stdin.write(`${JSON.stringify({ src: 'lab', dest: 'n1', random: 0, body: init })}\n`);
    let stderr = '';
    for await (const text of child.stderr) {
      stderr += text;
      if (place.test(stderr)) break;
    }
    assert.match(stderr, /This handler does not return/);
    assert.match(stderr, place);
    assert.doesNotMatch(stderr, /plumbing/);
  });
}
