/**
 * Tests that after any sequence of commands, a snapshot restores a state that behaves like the
 * original.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Prng, type Reply } from '../../../src/core/base/index.ts';
import {
  allCommands,
  allRuleSets,
  type CommandMetadata,
  findCommand,
  type StateMachine,
  StateMachineRestorer,
} from '../../../src/core/kv/index.ts';
import { encodeReply, ReplyDecoder } from '../../../src/node/resp/index.ts';
import { newMachine } from '../../helpers/machines.ts';
import { formsByName } from '../fuzz/command-forms.ts';
import { CommandGenerator, firstCommands, inTransaction } from '../fuzz/command-generator.ts';
import { describeWords, type Words } from '../fuzz/fuzz-target.ts';
import { slicesOf, stateOf } from './machine-state.ts';
import { dated, run } from './transcript.ts';

const firstSeed = Number(process.env.SEED ?? 1);
const casesEach = Number(process.env.CASES ?? 12);
const commandsPerPhase = 150;
const names = [...allCommands()].map(({ name }) => name);

/**
 * Values for `keysInOneMapMax`, the number of keys above which a store is sharded. With 2, even a small store is
 * sharded and packs its short strings into byte buffers.
 */
const stores = { 'one map': 4096, 'packed keys': 2 };

interface Call {
  readonly words: Words;
  readonly metadata: CommandMetadata;
  readonly database: number;
}

function* callsOf(seed: number): Generator<Call, never> {
  const prng = new Prng(seed);
  const generator = new CommandGenerator(prng);
  for (const words of firstCommands(prng)) yield { words, metadata: dated, database: 0 };
  for (let [serial, logTimeMs] = [1, 0]; ; serial += 1) {
    logTimeMs += prng.below(5);
    const id = prng.pick(['a', ' ', '\0\u00ff']) + prng.below(20);
    // Sometimes reuse serial number 1. The client session then treats the command as a retry, and returns its cached
    // reply.
    const session = prng.chance(0.5) ? { id, serial: prng.chance(0.9) ? serial : 1 } : null;
    const name = prng.pick(names);
    // Skip most flushes and swaps, or most commands of a case would find no keys.
    if (/^(flush|swapdb)/.test(name) && prng.chance(0.7)) continue;
    const words = generator.draw(name);
    const isWrapped = !name.startsWith('transaction') && prng.chance(0.3);
    yield {
      words: isWrapped ? inTransaction([words]) : words,
      metadata: { logTimeMs, session, dateMs: dated.dateMs + logTimeMs },
      database: prng.chance(0.9) ? 0 : 1,
    };
  }
}

/**
 * Encodes a reply as RESP3, and checks that it decodes again. A follower that forwards a command to the leader has to
 * parse the leader's reply.
 */
function sent(reply: Reply): string {
  const text = encodeReply(reply, 3);
  assert.equal(new ReplyDecoder().decode(Buffer.from(text, 'latin1')).length, 1);
  return text;
}

function outcomeOf(machine: StateMachine, { words, metadata, database }: Call) {
  const reply = sent(run(machine, words, metadata, database));
  return { command: describeWords(words), reply, steps: machine.takeSteps() };
}

/**
 * Returns a machine's state for comparison, with the sessions' cached replies encoded as RESP. The reply object of a
 * BLPOP in a transaction also holds the keys that it would wait for, which clients never see.
 */
function comparable(machine: StateMachine) {
  const state = stateOf(machine);
  return {
    ...state,
    sessions: state.sessions.map((each) => ({ ...each, reply: sent(each.reply) })),
  };
}

/** Checks one random sequence of commands, and adds the names of the commands that succeeded to `accepted`. */
function runCase(seed: number, ruleSet: number, keysInOneMapMax: number, accepted: Set<string>) {
  const calls = callsOf(seed);
  const take = () => Array.from({ length: commandsPerPhase }, () => calls.next().value);
  const original = newMachine({ ruleSet, keysInOneMapMax });
  // Run only writes before the snapshot. Reads with random results, such as SRANDMEMBER, depend on how many reads the
  // machine has served, and snapshots do not include that count.
  for (const call of take())
    if (findCommand(call.words[0] ?? '')?.kind === 'write') outcomeOf(original, call);
  const saved = comparable(original);
  const snapshot = original.beginSnapshot();
  const further = take();
  const outcomes = further.map((call) => outcomeOf(original, call));

  const restorer = new StateMachineRestorer(undefined, undefined, keysInOneMapMax);
  for (const slice of slicesOf(snapshot, 1000))
    restorer.take(Buffer.from(slice, 'latin1').toString('latin1'));
  const restored = restorer.finish();
  assert.deepEqual(comparable(restored), saved);
  further.forEach((call, at) => {
    const outcome = outcomeOf(restored, call);
    assert.deepEqual(outcome, outcomes[at]);
    if (!outcome.reply.startsWith('-')) accepted.add(call.words[0] ?? '');
  });
  assert.deepEqual(comparable(restored), comparable(original));
}

test('the fuzzer has a grammar for every command', () => {
  assert.deepEqual([...formsByName.keys()].sort(), names.toSorted());
});

for (const { number } of allRuleSets)
  test(`a state machine restored from a snapshot behaves like the original under random commands (state machine version ${number})`, () => {
    const accepted = new Set<string>();
    let seed = firstSeed;
    // Some commands rarely succeed, so continue until each has succeeded once, up to a limit.
    for (let round = 0; round < 10 * casesEach; round += 1) {
      if (round >= casesEach && accepted.size === names.length) break;
      for (const [store, keysInOneMapMax] of Object.entries(stores)) {
        try {
          runCase(seed, number, keysInOneMapMax, accepted);
        } catch (cause) {
          throw new Error(`seed ${seed} fails with ${store}`, { cause });
        }
        seed += 1;
      }
    }
    assert.deepEqual(
      names.filter((name) => !accepted.has(name)),
      [],
      'these commands were never accepted',
    );
  });
