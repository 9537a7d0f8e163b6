/**
 * Runs transcripts against a state machine. A transcript is a text of Redis commands, each followed by its expected
 * reply.
 */

import assert from 'node:assert/strict';
import { errorReply, okReply, type Reply } from '../../../src/core/base/index.ts';
import {
  type CommandMetadata,
  encodeCommand,
  findCommand,
  findDatabase,
  hasRightArity,
  type StateMachine,
} from '../../../src/core/kv/index.ts';
import { assertGolden } from '../../helpers/golden.ts';
import { newMachine } from '../../helpers/machines.ts';

/** The default metadata of a command's log entry: timestamp 0, and no client session. */
export const plain: CommandMetadata = { logTimeMs: 0, session: null };

/** Like `plain`, but also gives the wall-clock time, which commands such as EXPIREAT need. */
export const dated = { ...plain, dateMs: 1_700_000_000_000 } satisfies CommandMetadata;

/**
 * Runs one command as a cluster would: invalid arguments are rejected before they reach the log.
 */
export function run(
  machine: StateMachine,
  [name = '', ...args]: readonly string[],
  envelope = plain,
  database = 0,
): Reply {
  const spec = findCommand(name);
  assert.ok(spec, `${name} is no command`);
  // The machine would ignore the older number, and the test would not run the rules that it names.
  if (envelope.ruleSet !== undefined && envelope.ruleSet < machine.keyspace.rules.number)
    assert.fail(
      `an entry cannot lower the rule set: use newMachine({ ruleSet: ${envelope.ruleSet} })`,
    );
  if (!hasRightArity(spec.arity, args.length)) {
    return errorReply(`ERR wrong number of arguments for '${spec.name}' command`);
  }
  const command = { spec, args, database };
  const { dateMs, logTimeMs } = envelope;
  const dateAheadMs = dateMs === undefined ? null : dateMs - logTimeMs;
  if (spec.kind === 'read') return machine.read(command, machine.logTimeMs, dateAheadMs);
  return spec.check?.(args) ?? machine.apply(encodeCommand(command, envelope));
}

/** A client with its own state machine. The client remembers the database chosen with SELECT. */
export class MachineClient {
  readonly machine: StateMachine;
  #database = 0;

  /** `ruleSets` lists the rule sets that the machine supports, by default all. It runs the last of them. */
  constructor(ruleSets?: StateMachine['ruleSets']) {
    this.machine = newMachine({ ruleSets });
  }

  run(words: readonly string[]): Reply {
    const [name = '', text = ''] = words;
    if (name.toLowerCase() !== 'select') return run(this.machine, words, dated, this.#database);
    const found = findDatabase(text);
    if (typeof found !== 'number') return found;
    this.#database = found;
    return okReply;
  }
}

/** Prints a reply as redis-cli does: OK, (integer) 1, "bytes", (nil), (error) ERR ..., [...]. */
export function show(reply: Reply): string {
  switch (reply.type) {
    case 'simple':
      return reply.text;
    case 'error':
      return `(error) ${reply.text}`;
    case 'integer':
      return `(integer) ${reply.value}`;
    case 'bulk':
      return JSON.stringify(reply.bytes);
    case 'null':
      return '(nil)';
    case 'array':
      return `[${reply.items.map(show).join(', ')}]`;
    case 'map':
      return `{${reply.pairs.map(([key, value]) => `${show(key)}: ${show(value)}`).join(', ')}}`;
  }
}

/**
 * Runs the commands after `> ` on a new machine with the latest rule set, and compares each reply with the line below
 * it. Words are separated by one space; `""` is an empty word. A line `+ 5` advances the machine's clock by 5 ms, with
 * a log entry that changes nothing else.
 */
export function play(transcript: string): void {
  const client = new MachineClient();
  const { machine } = client;
  const expected = transcript
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '');
  const actual = expected.flatMap((line, at) => {
    if (line.startsWith('> ')) return [line, show(client.run(wordsOf(line)))];
    if (!line.startsWith('+ ')) return expected[at - 1]?.startsWith('> ') ? [] : ['no command'];
    passTime(machine, Number(line.slice(2)));
    return [line];
  });
  const advice =
    'If the new reply is right, edit the transcript in the test. A change to what a write does also needs a new rule set.';
  assertGolden(actual, expected, advice);
}

function wordsOf(line: string): string[] {
  return line
    .slice(2)
    .split(' ')
    .map((word) => (word === '""' ? '' : word));
}

/** Advances the state machine's clock with a log entry that changes nothing else. */
export function passTime(machine: StateMachine, passedMs: number): void {
  const logTimeMs = machine.logTimeMs + passedMs;
  run(machine, ['del', 'no such key'], { logTimeMs, session: null });
}
