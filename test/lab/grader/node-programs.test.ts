/** Tests NodePrograms with misbehaving child processes, over real pipes. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { NodePrograms } from '../../../src/lab/grader/index.ts';
import { transcribed } from '../../../src/lab/grader/transcript.ts';
import { type LabStep, replayTrace } from '../../../src/lab/harness/index.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { idleNode } from './programs.ts';

function programsOf(t: TestContext, command: string[], answerMsMax = 60_000): NodePrograms {
  return endWithTest(t, new NodePrograms({ command, answerMsMax }));
}

async function answersTo(programs: NodePrograms, timeouts: number) {
  const steps = Array<LabStep>(timeouts).fill({ type: 'timeout', node: 'n1' });
  const { exchanges } = await programs.run(transcribed(replayTrace({ nodes: 1, seed: 1, steps })));
  return exchanges.map(({ answer }) => answer);
}

async function faultOf(programs: NodePrograms) {
  const answer = (await answersTo(programs, 1)).at(-1);
  assert.ok(answer && 'fault' in answer, 'the program gave a fault');
  return answer;
}

test("the grader matches a student's stderr output to the input that caused it, even when the output is large", async (t) => {
  const node = idleNode('console.error(count, "x".repeat(count % 2 ? 10 : 20000), count)');
  const answers = await answersTo(programsOf(t, node), 200);
  assert.equal(answers.length, 201);
  for (const [at, { stderr }] of answers.entries()) {
    assert.match(stderr, new RegExp(`^${at + 1} x[^\\d]*x ${at + 1}\\n$`));
    assert.ok(stderr.length < 4200);
  }
});

test("when a student's node program crashes, the grader reports its exit code and stderr, and can start it again", async (t) => {
  const programs = programsOf(t, idleNode('if (count === 2) throw new Error("no " + "vote")'));
  for (const _ of ['first process', 'second process']) {
    const { fault, text, stderr } = await faultOf(programs);
    assert.equal(fault, 'crash');
    assert.match(text, /^n1 exited with code 1/);
    assert.match(stderr, /Error: no vote/);
  }
});

test('a node program that exits early, hangs, floods stderr or does not exist fails with a hint specific to that problem', async (t) => {
  const second = (code: string) => idleNode(`if (count === 2) ${code}`);
  const cases: [NodePrograms, RegExp][] = [
    [programsOf(t, second('process.exit(0)')), /keep reading lines/],
    [programsOf(t, second('for (;;);'), 100), /did not answer within 0.1 s.*flush stdout/],
    [programsOf(t, second('for (;;) fs.writeSync(2, "x".repeat(9999))')), /1 MiB to stderr/],
    [programsOf(t, ['no-such-raft']), /"no-such-raft" could not be started. There is no such/],
    [programsOf(t, ['node raft.mjs']), /as separate words/],
  ];
  for (const [programs, advice] of cases) assert.match((await faultOf(programs)).text, advice);
});

test("shutting down a student's hung node program rejects the pending request to it", async (t) => {
  const programs = programsOf(t, idleNode('if (count === 2) for (;;);'));
  await answersTo(programs, 0);
  const refused = assert.rejects(answersTo(programs, 0), { code: 'LETO_CLUSTER_GONE' });
  await new Promise(setImmediate);
  await programs.close();
  await refused;
});
