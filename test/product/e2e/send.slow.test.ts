import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { Program, programFile } from '../../helpers/program.ts';
import { steadyFlags } from '../../helpers/timing.ts';
import { execute } from '../package/packed.ts';

test("`leto-cluster send` prints a Redis command's reply as redis-cli would, and exits with code 1 on an error reply", async (t) => {
  const program = Program.create(t);
  const file = join(program.home, 'password');
  writeFileSync(file, 'pässword\n', { mode: 0o600 });
  await program.run('up', '-d', '--port', '0', '--password-file', file, ...steadyFlags);
  const send = async (...words: string[]) => {
    const { code, stdout, stderr } = await program.run('send', '--password-file', file, ...words);
    return [code, (stdout + stderr).trim()];
  };

  assert.deepEqual(await send('leader', 'set', 'a', 'grüß; dich'), [0, 'OK']);
  assert.deepEqual(await send('n2', 'get a; strlen a'), [0, '"grüß; dich"\n(integer) 12']);
  assert.deepEqual(await send('leader', 'append z <5 bytes>', '--repeat', '2'), [
    0,
    '(integer) 5\n(integer) 10',
  ]);
  assert.deepEqual(await send('leader', 'incr', 'a', '--json'), [
    1,
    '{"lines":["(error) ERR value is not an integer or out of range"],"isError":true}',
  ]);
  assert.deepEqual(await send('leader', 'zadd', 's', '-inf', 'm', '--repeat', '2'), [
    0,
    '(integer) 1\n(integer) 0',
  ]);
  assert.deepEqual(await send('leader', '--', 'echo', '--json'), [0, '"--json"']);
  assert.equal((await send('leader', 'rpush', 'l', 'a', '--repat', '2'))[0], 2);
  assert.equal((await send('leader', 'rpush', 'l', '-a', '--', 'b'))[0], 2);
  assert.equal((await send('n7', 'ping'))[0], 3);
  assert.match((await program.run('send', 'n1', 'get', 'a')).stdout, /^\(error\) NOAUTH/);
});

test('a lesson escapes quotes and metacharacters in the shell commands that it prints, so they work when pasted', async (t) => {
  const program = Program.create(t);
  const file = join(program.home, 'words.md');
  const value = "$(pwd)`pwd`;日本'";
  const step = `- do: leader> set k ${value}; strlen k\n- reply: (integer) 19\n`;
  writeFileSync(file, `# Words\n\nTeaches.\n\n## Step\n\nDo it.\n\n${step}`);
  const { code, stdout, stderr } = await program.run('lesson', file, '--auto', '--plain');
  assert.equal(code, 0, stdout + stderr);

  const [, line] = / send n\d (".*")$/m.exec(stdout) ?? [];
  await program.run('up', '-d', '--port', '0', '-n', '1');
  const shell = ['-c', `"$0" "$1" send n1 ${line}`, process.execPath, programFile];
  await execute('sh', shell, { env: program.env });
  assert.equal((await program.run('send', 'n1', 'get', 'k')).stdout, `"${value}"\n`);
});
