/** Checks every place that shows a command without its values, for all commands of the state machine. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  allCommands,
  type CommandSpec,
  encodeCommand,
  findCommand,
  keysOf,
} from '../../../src/core/kv/index.ts';
import { beforeLog, type Entry } from '../../../src/core/raft/index.ts';
import { ClientRequests } from '../../../src/core/telemetry/client-requests.ts';
import { describeEntry, describeRequest } from '../../../src/core/telemetry/log-lines.ts';
import { toCommandActivity } from '../../../src/node/server/node-activity.ts';
import { shownWords } from '../../../src/node/server/statistics/shown-words.ts';
import { inTransaction } from '../../core/fuzz/command-generator.ts';
import { fc } from '../../helpers/fast-check.ts';

function commandOf([name = '', ...args]: readonly string[]) {
  const spec = findCommand(name);
  assert.ok(spec);
  return { spec, args };
}

function inLog(words: readonly string[]): string {
  const data = encodeCommand(commandOf(words), { logTimeMs: 0, session: null });
  return describeEntry({ kind: 'command', data } as Entry, true);
}

function shownIn(words: readonly string[]): Record<string, string> {
  const command = commandOf(words);
  const requests = new ClientRequests(() => 0, true);
  requests.add({
    command,
    session: null,
    client: { lastWriteIndex: beforeLog, readMode: 'local' },
  });
  return {
    'the Raft log': inLog(words),
    'a transaction in the Raft log': inLog(inTransaction([words])),
    'a request': describeRequest(command, true),
    'the sample of requests': JSON.stringify(requests.takeSample()),
    'MONITOR and SLOWLOG': shownWords(words, true).join(' '),
    'the trace': JSON.stringify(toCommandActivity(1, words)),
  };
}

/** The words that decide which arguments are keys. Null stands for an argument with a unique text. */
const word = fc.oneof(
  { weight: 3, arbitrary: fc.constant(null) },
  { weight: 2, arbitrary: fc.constantFrom('0', '1', '2', '17') },
  { weight: 1, arbitrary: fc.constantFrom('-1', '', 'streams', 'store', 'storedist') },
);

function checkHidden(spec: CommandSpec, drawn: readonly (string | null)[]): void {
  const args = drawn.map((text, at) => text ?? `<${at}>`);
  const keys = keysOf(spec, args).map(({ key }) => key);
  const values = args.filter((arg) => arg.startsWith('<') && !keys.includes(arg));
  for (const [place, text] of Object.entries(shownIn([spec.name, ...args])))
    for (const value of values)
      if (text.includes(value))
        assert.fail(`${place} shows ${value} of ${spec.name} ${args}: ${text}`);
}

test('no command shows an argument that is not a key while values are hidden', async () => {
  const samples = await fc.sample(fc.array(word, { maxLength: 20, size: 'max' }), { numRuns: 100 });
  for (const spec of allCommands()) {
    const hasMovingKeys = spec.findKeys !== undefined || spec.keys?.countAt !== undefined;
    if (spec.internalTo === 'EXEC') continue;
    for (const drawn of hasMovingKeys ? samples : samples.slice(0, 5)) checkHidden(spec, drawn);
  }
});

for (const [command, shown] of [
  ['eval script 0 secret', 'EVAL (hidden)'],
  ['fcall name 2 a b secret', 'FCALL (hidden) a b (hidden)'],
  ['eval script 3 a secret', 'EVAL (hidden)'],
  ['eval script 2 a b', 'EVAL (hidden) a b'],
  ['zunionstore to 1 from weights 7', 'ZUNIONSTORE to (hidden) from (hidden)'],
  ['mset a secret b secret', 'MSET a (hidden) b (hidden)'],
] as const)
  test(`with hidden values, the log shows "${command}" as "${shown}"`, () => {
    assert.equal(inLog(command.split(' ')), shown);
  });
