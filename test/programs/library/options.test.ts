import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readCheckOptions, readReplayOptions } from '../../../src/programs/library/lab-options.ts';
import { inLibraryWords } from '../../../src/programs/library/library-words.ts';
import { checkOptions, type StartOptions } from '../../../src/programs/library/options.ts';

const refused: readonly (readonly [options: unknown, message: string])[] = [
  [{ nodez: 3 }, 'there is no option nodez; the nearest is nodes'],
  [{ datadir: 'x' }, 'there is no option datadir; the nearest is dataDir'],
  [{ port: '5379' }, 'port is "5379"; it must be a port number'],
  [{ follower: 'ask' }, 'follower is "ask"; it must be one of error, readonly, moved, proxy'],
  [
    { electionTimeoutMs: 5 },
    'electionTimeoutMs is 5; it must be a pair of numbers, such as [300, 600]',
  ],
  [{ signal: {} }, 'signal is Object; it must be an AbortSignal'],
  [{ signal: null }, 'signal is null; it must be an AbortSignal'],
  [{ signal: 'SIGINT' }, 'signal is "SIGINT"; it must be an AbortSignal'],
  ['three', 'options is "three"; it must be an object'],
];

for (const [options, message] of refused) {
  test(`the startCluster options ${JSON.stringify(options)} are rejected with an error that says what is wrong`, () => {
    assert.throws(() => checkOptions(options as StartOptions), {
      code: 'LETO_BAD_OPTION',
      message,
    });
  });
}

test('a startCluster option whose value is undefined is ignored', () => {
  assert.deepEqual(checkOptions({ nodes: 5, port: undefined } as unknown as StartOptions), {
    nodes: 5,
  });
});

test('a null httpPort, dataDir or password option is treated as not set', () => {
  const options = { httpPort: null, dataDir: null, password: null };
  assert.deepEqual(checkOptions(options as unknown as StartOptions), {});
});

test('library error messages use JavaScript API names instead of CLI names, such as dataDir for --data-dir', () => {
  assert.equal(inLibraryWords('choose another --data-dir'), 'choose another `dataDir`');
  assert.equal(inLibraryWords('clear them: leto-cluster heal'), 'clear them: cluster.heal()');
  assert.equal(
    inLibraryWords('clear them: leto-cluster --name a heal'),
    'clear them: cluster.heal()',
  );
  assert.equal(inLibraryWords('let it run: leto-cluster speed 1'), 'let it run: cluster.speed(1)');
  assert.equal(inLibraryWords('n1 is already dead'), 'n1 is already dead');
});

test('checkLab accepts both ends of the range of each option, and names an option that is wrong', () => {
  const check = (options: object) => readCheckOptions({ command: ['go', ''], ...options });
  check({ seed: 0, timeoutMs: 1, stages: ['kv'], cwd: '.' });
  check({ seed: 2 ** 32 - 1, timeoutMs: 86_400_000 });
  const wrong = {
    command: [undefined, [], [''], ['a\0'], 'go'],
    seed: [-1, 0.5, 2 ** 32],
    timeoutMs: [0, 86_400_001],
    stages: [[], ['cooking']],
    cwd: [process.execPath],
    failuresDir: [''],
  };
  for (const [name, values] of Object.entries(wrong))
    for (const value of values)
      assert.throws(() => check({ [name]: value }), { message: new RegExp(`^${name} is `) });
  assert.throws(
    () => check({ command: undefined, comand: [] }),
    /no option comand; the nearest is command/,
  );
  for (const options of [['go'], 'go', null])
    assert.throws(() => readCheckOptions(options as never), /the options must be an object/);
});

test('replayLab refuses a trace whose steps name a node that it does not have', () => {
  const check = (nodes: number, step: object = { type: 'restart', node: 'n3' }) =>
    readReplayOptions({
      command: ['go'],
      trace: { nodes, seed: 1, steps: [step] } as never,
    });
  check(3);
  check(1, { type: 'calm', goal: 'write' });
  const drop = { type: 'drop', from: 'n1', to: 'n2', message: 'RequestVote', position: 0 };
  for (const end of ['from', 'to'])
    assert.throws(() => check(2, { ...drop, [end]: 'n3' }), /names n3/);
  assert.throws(
    () => check(2, { ...drop, node: 'n3' }),
    /0\.node is wrong: there is no such field/,
  );
  assert.throws(() => check(2), /trace\.steps\.0 names n3, but trace\.nodes is 2/);
  assert.throws(() => check(0), /trace\.nodes is wrong/);
});
