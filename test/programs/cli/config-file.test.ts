/** The settings file of `leto -config`: its syntax and its error messages. */

import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, resolve, sep } from 'node:path';
import { type TestContext, test } from 'node:test';
import { isWindows } from '../../../src/node/platform/system.ts';
import { withConfigFile } from '../../../src/programs/cli/leto/config-file.ts';
import { parseFlags } from '../../../src/programs/cli/leto/flags.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { textEncodings } from '../../helpers/text-encodings.ts';

/** Returns the settings that result from a command line and a settings file with this text. */
function read(t: TestContext, text: string | Buffer, line = ''): Record<string, string> {
  const file = join(temporaryFolder(t), 'leto.conf');
  writeFileSync(file, text);
  const flags = parseFlags(['-config', file, ...line.split(' ').filter((word) => word !== '')]);
  assert.ok(flags);
  const { config, ...settings } = Object.fromEntries(withConfigFile(flags));
  assert.equal(config, file);
  return settings;
}

test('each line sets one flag, and comments, surrounding spaces and quotes are stripped', (t) => {
  const text = '# id1\n\n  id id1\r\nraftdir  "/my data/id1"\nv\ndebug false\ncluster 1,:1;2,:2\n';
  const expected = { id: 'id1', raftdir: '/my data/id1', v: 'true', debug: '' };
  assert.deepEqual(read(t, text), { ...expected, cluster: '1,:1;2,:2' });
});

test('a command-line flag overrides the settings file', (t) => {
  assert.deepEqual(read(t, 'id id1\nv', '-id id2 -v=false'), { id: 'id2', v: '' });
});

const refusals: readonly [text: string, message: RegExp][] = [
  ['requirepass sesame', /:1: there is no setting requirepass; put the password in a file/],
  ['sesame', /leto\.conf:1: there is no such setting; leto -h lists the flags$/],
  ['id id1\nraftbnd :1', /leto\.conf:2: there is no setting raftbnd; the nearest is raftbind$/],
  ['[leto]', /leto\.conf:1: this is not a setting; write a name and its value/],
  ['raftdir "data', /leto\.conf:1: the value begins with a quote but does not end with one/],
  ['raftdir "my" data', /the value begins with a quote but does not end with one/],
  ['raftdir data"', /does not look like a path/],
  ['raftdir :data', /does not look like a path/],
  ['raftdir # later', /raftdir needs a path/],
  ['raftdir /home/$USER/data', /\$USER is not expanded/],
  ['raftdir "%APPDATA%\\leto"', /%APPDATA% is not expanded/],
  ['raftdir ~leto/data', /~leto is not expanded/],
  ['-raftdir data -id id1', /-id needs a separate line/],
  ['raftdir a\nRaftDir b', /leto\.conf:2: raftdir is set twice$/],
  [`id ${'x'.repeat(9000)}`, /leto\.conf:1: the line is longer than 8192 characters$/],
  ['id id1\n\nid id2', /leto\.conf:3: id is set twice$/],
  ['listen', /leto\.conf:1: flag needs an argument: -listen; leto -h lists the flags$/],
  [
    'v perhaps',
    /leto\.conf:1: invalid boolean value for -v; it must be true or false; leto -h lists the flags$/,
  ],
  ['config other.conf', /leto\.conf:1: a file of settings cannot name another one$/],
];

test('an invalid line is reported with its line number, and an unknown setting with the closest match', (t) => {
  for (const [text, message] of refusals) {
    assert.throws(() => read(t, text), { code: 'LETO_BAD_OPTION', message });
  }
});

const spellings: Readonly<Record<string, readonly string[]>> = {
  'my data': [
    'raftdir my data # keys',
    'raftdir my data\t#keys',
    'raftdir my data ; keys',
    'raftdir my data // keys',
    'raftdir my data;',
    'raftdir = my data',
    'raftdir=my data',
    'raftdir: my data',
    'raftdir : my data',
    'raftdir => my data',
    '--raftdir my data \\',
    '–raftdir=my data',
    '\tRaft_Dir\u00a0my data\u00a0\u200b',
    "raftdir 'my data' # 'keys'",
    'raftdir “my data”',
    'raftdir „my data“',
    'raftdir ‘my data’',
    '"raftdir": "my data",',
    '; old\n// older\n---\nraftdir my data',
  ],
  'a # b': ['raftdir "a # b"', "raftdir = 'a # b' # c"],
  'a#b=c': ['raftdir a#b=c'],
  "Bob's $data": ["raftdir 'Bob's $data'"],
  '//server/share': ['raftdir //server/share'],
  'C:\\my data\\new\\': [
    "raftdir 'C:\\my data\\new\\'",
    ...(sep === '\\' ? ['raftdir C:\\my data\\new\\', 'raftdir: "C:\\my data\\new\\"'] : []),
  ],
  [join(homedir(), 'no such data')]: ['raftdir ~/no such data', 'raftdir "$HOME/no such data"'],
};

test('the settings file reads the same path from "name path", "name = path" and "name: path", ignoring quotes and comments', (t) => {
  for (const [raftdir, texts] of Object.entries(spellings))
    for (const text of texts) assert.deepEqual(read(t, text), { raftdir }, text);
});

test('the settings file accepts addresses that contain colons and semicolons, and "yes" and "off" as booleans', (t) => {
  const text =
    'listen :1\nhttp: :2\njoin:3\nCLUSTER 1,:1 ; 2,:2;  3,:3 # all\nv = Yes\ndebug OFF\ntrace # all';
  assert.deepEqual(read(t, text), {
    ...{ listen: ':1', http: ':2', join: ':3', cluster: '1,:1 ; 2,:2;  3,:3' },
    ...{ v: 'true', debug: '', trace: 'true' },
  });
});

test('a settings file parses the same in any text encoding', (t) => {
  for (const [form, bytes] of textEncodings('id id1\n# für alle\nraftdir “Bücher”\n'))
    assert.deepEqual(read(t, bytes), { id: 'id1', raftdir: 'Bücher' }, form);
});

function workIn(t: TestContext): void {
  const before = process.cwd();
  t.after(() => process.chdir(before));
  process.chdir(temporaryFolder(t));
}

function putFile(path: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, '');
}

test('a path with the backslashes of Windows is refused elsewhere, unless it exists', (t) => {
  workIn(t);
  if (sep === '/')
    assert.throws(
      () => read(t, 'raftdir data\\n1'),
      /leto\.conf:1: raftdir has a backslash.*; write \//,
    );
  mkdirSync('data\\n1', { recursive: true });
  assert.deepEqual(read(t, 'raftdir data\\n1'), { raftdir: 'data\\n1' });
});

test('a settings file is refused while node data lies in a folder named after the whole rest of its line', (t) => {
  workIn(t);
  const values = [
    'data # keys',
    '= data',
    "'data'",
    '“data”',
    '#data',
    '$DATA',
    // Windows allows no double quote in a name.
    ...(isWindows ? [] : ['"data']),
  ];
  for (const value of values) {
    putFile(join(value, 'node.json'));
    const message = `a node's data is in "${resolve(value)}"; write that path in single quotes`;
    assert.throws(
      () => read(t, `raftdir ${value}`),
      (error: Error) => error.message.includes(message),
    );
    assert.deepEqual(read(t, `raftdir '${resolve(value)}'`), { raftdir: resolve(value) });
    assert.deepEqual(read(t, `raftdir ${value}`, '-raftdir other'), { raftdir: 'other' });
  }
  putFile('B\ufffdcher/node.json');
  assert.throws(() => read(t, 'raftdir Bücher'), /a node's data is in ".*B\ufffdcher"/);
  putFile('~/kept/node.json');
  assert.throws(() => read(t, 'raftdir ~/kept'), /~.kept" exists/);
  assert.throws(() => read(t, '', '-raftdir=~/kept'), /~.kept" exists/);
  putFile('data # notes/notes.txt');
  assert.deepEqual(read(t, 'raftdir data # notes'), { raftdir: 'data' });
});
