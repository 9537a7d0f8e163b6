/**
 * Sends the same random commands over two connections to a real node and to redis-server 7.2. One client watches keys and
 * then runs a transaction, while both write in between. `CALLS` sets the number of commands, as in
 * differential.slow.test.ts.
 */

import { test } from 'node:test';
import { startCluster } from '../../../src/programs/library/index.ts';
import { fc } from '../../helpers/fast-check.ts';
import { endWithTest, fileScope } from '../../helpers/resources.ts';
import { steadyTiming } from '../../helpers/timing.ts';
import { missing } from '../../helpers/tools.ts';
import { callGroups } from './call-groups.ts';
import type { Call } from './calls.ts';
import { RedisPeer } from './peers.ts';
import {
  compareRuns,
  type Line,
  lineOf,
  runEnd,
  runStart,
  type Step,
  stepsOf,
  transactionsOf,
  transcriptOf,
} from './runs.ts';

const callCount = Number(process.env.CALLS ?? 5000);

/** Which of the two clients sends a step. */
type Turn = readonly [client: 0 | 1, step: Step];

const skip = missing('redis-server');
const scope = fileScope();
let started: ReturnType<typeof start> | undefined;

async function start() {
  const cluster = await endWithTest(scope, startCluster({ ...steadyTiming, nodes: 1 }));
  const node = await RedisPeer.connect(scope, (await cluster.leader()).port);
  const redis = await RedisPeer.start(scope, '--locale-collate', 'C');
  return {
    ours: [node, await node.another(scope)] as const,
    theirs: [redis, await redis.another(scope)] as const,
  };
}

/**
 * The node's clock is real, so replies with a time are left to differential.slow.test.ts. After a refused SELECT, a
 * node refuses the commands that follow.
 */
function isComparable([name = '', database = '']: Call): boolean {
  return name === 'select' ? /^[012]$/.test(database) : !/ttl|expiretime/.test(name);
}

/** A WATCH of some keys that the next commands use, these commands, and the transaction. */
function roundsOf(calls: fc.Arbitrary<Call>): fc.Arbitrary<Turn[]> {
  const turns = fc.array(fc.tuple(fc.constantFrom(0, 1), stepsOf(calls)), { maxLength: 3 });
  return fc.tuple(turns, fc.nat(), transactionsOf(calls)).map(([between, pick, transaction]) => {
    const words = between.flatMap(([, { lines }]) => lines.flatMap((line) => line.words));
    const keys = [...words.filter((word) => /^[a-z]+[1-3]$/.test(word)), 'string1'];
    const watch = lineOf(['watch', keys[pick % keys.length] ?? '']);
    return [[0, { lines: [watch], callCount: 1 }], ...between, [0, transaction]];
  });
}

async function playOn(peers: readonly [RedisPeer, RedisPeer], protocol: 2 | 3, turns: Turn[]) {
  for (const peer of peers) await peer.ask([['hello', String(protocol)], ['unwatch'], ...runStart]);
  const transcript: string[] = [];
  const send = async (client: 0 | 1, lines: readonly Line[]) => {
    const replies = await peers[client].ask(lines.map(({ words }) => words));
    transcript.push(...transcriptOf(lines, replies).map((line) => `client ${client}: ${line}`));
  };
  for (const [client, { lines }] of turns) await send(client, lines);
  await send(1, [runEnd(false)]);
  return transcript;
}

for (const [what, calls] of Object.entries(callGroups))
  test(`EXEC after WATCH runs exactly when it does on Redis, for random commands on ${what}`, {
    skip,
  }, async () => {
    started ??= start();
    const { ours, theirs } = await started;
    const rounds = fc.array(roundsOf(fc.oneof(...calls).filter(isComparable)), { minLength: 1 });
    const runs = fc.tuple(fc.constantFrom(2, 3), rounds);
    await compareRuns(
      runs,
      callCount / Object.keys(callGroups).length,
      async ([protocol, drawn]) => {
        const turns = drawn.flat();
        return {
          ours: await playOn(ours, protocol, turns),
          theirs: await playOn(theirs, protocol, turns),
          steps: turns.map(([, step]) => step),
        };
      },
    );
  });
