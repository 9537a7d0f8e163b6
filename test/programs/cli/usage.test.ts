/** The help and usage errors of `leto-cluster`. */

import assert from 'node:assert/strict';
import { readdir, readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { programInProcess } from './in-process.ts';

const usageErrors: readonly (readonly [args: string[], says: RegExp])[] = [
  [['statsu'], /unknown command 'statsu' \(Did you mean status\?\)/],
  [['up', '--node', '5'], /unknown option '--node' \(Did you mean --nodes\?\)/],
  [['up', '--nodes', '12'], /nodes is 12; it must be a whole number from 1 to 9/],
  [['up', '--nodes', 'many'], /It must be a number/],
  [['up', '--election-timeout', '300'], /It must be two times/],
  [['up', '--election-timeout', '600-300'], /the first number must be lower than the second/],
  [['up', '--heartbeat', '200'], /needs an election timeout of at least 400 ms/],
  [['up', '--transport', 'pigeon'], /Allowed choices are message-port, tcp/],
  [['up', '--name', 'a/b'], /letters, digits, - and _/],
  [['up', '--password-file', '/does/not/exist'], /--password-file .* can't be read/],
  [['kill'], /missing required argument 'node'/],
  [['pause'], /missing required argument 'node'/],
  [['cut', 'n1'], /missing required argument 'b'/],
  [['cut', 'n1', 'n1'], /a link connects two different nodes; both are n1/],
  [['cut', 'n1', 'n2', '--oneway'], /unknown option '--oneway' \(Did you mean --one-way\?\)/],
  [['partition'], /missing required argument 'groups'/],
  [['partition', 'n1,n2', 'n2,n3'], /n2 is listed twice/],
  [['partition', 'n1,,n2'], /each group of a partition needs one node or more, as in n1,n2/],
  [['link', 'n1', 'n2', '--drop', '30'], /write 30% or 0\.3/],
  [['link', 'n1', 'n2', '--drop', 'much'], /It must be a number/],
  [['link', 'n1', 'n2', '--delay', '-5'], /delay is -5; it must be from 0 to 60000 ms/],
  [['disk', 'n1'], /missing required argument 'fault'/],
  [['disk', 'n1', 'burning'], /It must be one of ok, slow, full, failing, lying/],
  [['disk', 'n1', 'slow'], /slow takes milliseconds, as in slow 100/],
  [['disk', 'n1', 'slow', 'very'], /It must be a number/],
  [['disk', 'n1', 'slow', '99999'], /the delay is 99999; it must be from 0 to 60000 ms/],
  [['disk', 'n1', 'full', '100'], /full takes no milliseconds; only slow does/],
  [['speed', '1.5'], /speed is 1.5; it must be 0 \(time is stopped\), or from 0.01 to 1/],
  [['speed', 'slow'], /It must be a number/],
  [['step', '0'], /steps is 0; it must be a whole number from 1 to 10000/],
  [['attach'], /attach needs a terminal/],
  [['check', '--attach', '-n', '3'], /--nodes does not go with --attach/],
  [['check', '--faults', 'kill,flood'], /It must be none, or some of/],
  [['check', '--seconds', '1.5'], /It must be a whole number/],
  [['check', '--keys', '1.5'], /It must be a whole number/],
  [['lesson', 'cooking'], /there is no lesson \(hidden\); choose one of/],
  [['lesson', 'elektion'], /there is no lesson elektion; choose one of/],
  [['up', '--password=sesame'], /unknown option '--password'; put the password in a file/],
  [['up', '-xsesame'], /unknown option '-x\.\.\.'/],
  [['up', '--transport', 'tpc'], /option '--transport <kind>' argument 'tpc' is invalid/],
  [['status', 'sesame'], /too many arguments for 'status'; write it as: status \[options\]$/m],
  [['lesson', '--web', 'election'], /write --web at the end/],
  [['lab', 'check'], /name the program of your node after --/],
  [['lab', 'check', 'mine'], /put -- before the program/],
  [['lab', 'check', 'kv', '--', 'mine'], /a stage needs --stage/],
  [['lab', 'check', 'run', '--', 'mine'], /run stands before --/],
  [['lab', 'check', '--timeout', '86401'], /from 1 to 86400, in seconds/],
  [['lab', 'break', '1', '--out', '-'], /the file of --out has all challenges/],
  [['heall'], /unknown command 'heall' \(Did you mean heal\?\)/],
];

for (const [args, says] of usageErrors) {
  test(`"leto-cluster ${args.join(' ')}" exits with code 2 and a one-line usage error`, async (t) => {
    const program = programInProcess(t);
    const { code, stdout, stderr } = await program.run(...args);
    assert.equal(code, 2, stderr);
    assert.match(stderr, says);
    assert.match(stderr, /^leto-cluster: .*\n$/);
    assert.equal(stdout, '');
    assert.deepEqual(await readdir(program.home), [], 'it leaves no files');
  });
}

test('subcommands exit with code 3 when the named cluster is not running', async (t) => {
  const program = programInProcess(t);
  const verbs = ['kill', 'restart', 'pause', 'resume', 'isolate', 'partition'];
  const about = verbs.map((verb) => [verb, 'n1']);
  for (const args of [
    ['status'],
    ['events'],
    ['disk', 'n1', 'ok'],
    ['heal'],
    ['cut', 'n1', 'n2'],
    ...about,
  ]) {
    const { code, stderr } = await program.run(...args, '--name', 'nobody');
    assert.equal(code, 3);
    assert.match(stderr, /^leto-cluster: no cluster named nobody is running; .*\n$/);
  }
});

test("--help and -V exit with code 0, and each subcommand's help has examples", async (t) => {
  const program = programInProcess(t);
  const { version } = JSON.parse(
    await readFile(new URL('../../../package.json', import.meta.url), 'utf8'),
  );
  assert.deepEqual(await program.run('-V'), { code: 0, stdout: `${version}\n`, stderr: '' });
  const verbs = ['up', 'status', 'events', 'ps', 'down', 'destroy', 'replay', 'report'];
  const life = ['kill', 'restart', 'pause', 'resume'];
  const links = ['cut', 'partition', 'isolate', 'heal', 'link'];
  for (const verb of [...verbs, ...life, ...links, 'disk']) {
    const { code, stdout } = await program.run(verb, '--help');
    assert.equal(code, 0);
    assert.match(stdout, /Examples:\n {2}leto-cluster /);
  }
});
