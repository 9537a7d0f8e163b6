/** Grades `leto-cluster/raft`, through own-raft-node.ts. */

import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { checkLab } from '../../../src/programs/library/lab.ts';
import { assertPassed } from './grades.ts';

const program = [process.execPath, fileURLToPath(new URL('run-own-raft.ts', import.meta.url))];

/**
 * A grader warning that is expected with CheckQuorum: while a leader may be alive, the library deliberately does not
 * adopt the higher term of a RequestVoteReply, although Figure 2 says to.
 */
const protectsLeader = /saw term \d+ in RequestVoteReply, and stayed in term/;

test("this project's own Raft library passes every stage of the student lab", async () => {
  assertPassed(await checkLab({ command: program }));
});

test("this project's own Raft library passes the student lab with PreVote, CheckQuorum and ReadIndex enabled", async () => {
  const command = [...program, 'prevote', 'checkquorum', 'readindex'];
  assertPassed(await checkLab({ command }), [protectsLeader]);
});
