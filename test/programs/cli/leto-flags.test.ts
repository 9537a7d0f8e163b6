/** The flags of `leto`: their syntax, the resulting settings, and their errors. */

import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { test } from 'node:test';
import { parseFlags, usage } from '../../../src/programs/cli/leto/flags.ts';
import { planLeto, toLetoNodeSettings } from '../../../src/programs/cli/leto/plan.ts';
import { temporaryFolder } from '../../helpers/resources.ts';

function plan(line: string) {
  const flags = parseFlags(line.split(' '));
  assert.ok(flags);
  return planLeto(flags);
}

const spellings = [
  '-id id1 -raftdir ./id1 -v',
  '--id id1 --raftdir ./id1 --v',
  '-id=id1 -raftdir=./id1 -v=true',
  '--id=id1 --raftdir=./id1 --v=1',
  '-v -raftdir wrong -id id1 -raftdir ./id1',
];

for (const line of spellings) {
  test(`"${line}" is parsed by the rules of Go's flag package, and the flags that it omits get their defaults`, () => {
    assert.deepEqual(plan(line), {
      id: 'id1',
      folder: resolve('id1'),
      listen: { host: '127.0.0.1', port: 5379 },
      http: null,
      raftBind: { host: '127.0.0.1', port: 15_379 },
      advertised: {
        raft: { host: '127.0.0.1', port: 15_379 },
        respHost: '127.0.0.1',
        httpHost: '127.0.0.1',
      },
      cluster: null,
      join: null,
      protection: {
        password: null,
        secret: null,
        tls: null,
      },
      follower: 'error',
      level: 'v',
      timing: { electionTimeoutMs: [300, 600], heartbeatMs: 50 },
      warnings: [],
    });
  });
}

const refusals: readonly [line: string, message: RegExp][] = [
  ['-id', /^flag needs an argument: -id; leto -h lists the flags$/],
  [
    '-nonsense',
    /^flag provided but not defined: -n\.\.\. \(argument 1\); leto -h lists the flags$/,
  ],
  ['-jion :1', /^flag provided but not defined: -jion; leto -h/],
  ['-password sesame', /-password; put the password in a file, and name that with -password-file/],
  ['-id id1 more', /^argument 3 is not a flag; for a data folder, write \.\/ before it; leto -h/],
  ['---id id1', /^argument 1 is not a flag; a flag begins with one hyphen or two/],
  ['-id id1 -v=perhaps', /^invalid boolean value for -v; it must be true or false/],
  ['-v', /^-id is needed/],
  ['status', /^argument 1 is not a flag/],
  ['-p 4001 -v true', /^argument 4 is not a flag/],
  ['-p 4002 localhost:4001', /^argument 3 is not a flag/],
  ['-p 4001 ./a ./b', /^argument 3 and argument 4 are two data folders/],
  ['-raftdir a ./b', /are two data folders/],
  ['–p 4001 ./a', /^–p has an en dash, .*; type -p$/],
  ['-p 4001 —jion', /^argument 3 is not a flag/],
  ['-p :4001', /^-p is ":4001"; it must be a port from 1 to 65335/],
  ['-p 65336', /^-p is "65336"/],
  ['-p 4001 -http :4002', /give only one of them$/],
  ['-h localhost:4001 ./a', /^-h is "localhost:4001"; it must be a host name/],
  ['-h 10.0.0.7 -p 4001', /can be reached from other machines/],
  ['-p 4002 -join https://localhost:4001', /which needs TLS; give -tls-cert/],
  [
    '-p 4002 -join http://:sesame@localhost:4001',
    /^-join takes no user or password; name the user with -user, and give the password with -password-file$/,
  ],
  ['-id id1 -user=', /^-user takes the name of an ACL user/],
  ['-id id1 -user-password-file a', /^-user-password-file needs -user/],
  ['-id a/b', /^-id is needed/],
  ['-id id1 -listen 5379', /^-listen is "5379"; it must be host:port/],
  ['-id id1 -join nowhere', /^-join is "\(hidden\)"; it must be host:port/],
  ['-id id1 -listen 0.0.0.0:5379', /^-listen 0\.0\.0\.0:5379 can be reached from .* -insecure$/],
  ['-id id1 -raftbind 10.0.0.7:15379', /^-raftbind .* or add -insecure$/],
  ['-id id1 -raftbind 0.0.0.0:15379 -insecure', /^-advertise is needed/],
  ['-id id1 -tls-cert a -tls-ca b', /^TLS needs all of -tls-cert, -tls-key and -tls-ca$/],
  [
    '-id id1 -secret-file /nowhere',
    /^-secret-file \/nowhere can't be read \(ENOENT\): no such file$/,
  ],
  [
    '-id id1 -password-file /nowhere',
    /^-password-file \/nowhere can't be read \(ENOENT\): no such file$/,
  ],
  ['-id id1 -http nowhere', /^-http is "\(hidden\)"; it must be host:port/],
  ['-id id1 -follower no', /^-follower is "no"; it must be one of error, readonly, moved, proxy$/],
  ['-id id1 -http 0.0.0.0:80', /^-http .* can read and write all keys; .* -insecure$/],
];

for (const [line, message] of refusals) {
  test(`"leto ${line}" is rejected with a usage error`, () => {
    assert.throws(() => plan(line), { code: 'LETO_BAD_OPTION', message });
  });
}

const raftdLines: readonly [line: string, summary: string, folder: string][] = [
  ['-p 4001 ~/node.1', 'node-4001 4001 4101 4201 -', join(homedir(), 'node.1')],
  ['-p 4002 -join localhost:4001 data', 'node-4002 4002 4102 4202 4001', 'data'],
  ['./a -join http://localhost:4001/ -p=4003 -v', 'node-4003 4003 4103 4203 4001', 'a'],
  ['node.1', 'node-4001 4001 4101 4201 -', 'node.1'],
  ['-h localhost -p 4002', 'node-4002 4002 4102 4202 -', 'node-4002'],
  ['-h 10.0.0.7 -insecure ./a', '10-0-0-7-4001 4001 4101 4201 -', 'a'],
  ['-p 4001 -id a -listen :1 -raftbind :2 -raftdir b', 'a 4001 1 2 -', 'b'],
  ['-id a ./b', 'a - 5379 15379 -', 'b'],
  ['-p 4001 -node N1 -cluster n1,:3031', 'n1 4001 0 3031 -', 'node-n1'],
];

test("leto derives a node's id, ports and data folder from a short command line such as `-p 4001 node.1`", () => {
  for (const [line, summary, folder] of raftdLines) {
    const made = plan(line);
    const ports = [made.http, made.listen, made.raftBind, made.join].map((at) => at?.port ?? '-');
    assert.deepEqual(
      [[made.id, ...ports].join(' '), made.folder],
      [summary, resolve(folder)],
      line,
    );
  }
});

test('a node that listens on 0.0.0.0 announces the host given in -advertise to peers and clients', () => {
  const { advertised, warnings } = plan(
    '-id id1 -insecure -listen 0.0.0.0:5379 -http 0.0.0.0:80 -raftbind 0.0.0.0:15379 -advertise 10.0.0.7:15379',
  );
  assert.deepEqual(advertised, {
    raft: { host: '10.0.0.7', port: 15_379 },
    respHost: '10.0.0.7',
    httpHost: '10.0.0.7',
  });
  assert.equal(warnings.length, 3);
});

const everywhere = '-id id1 -listen 10.0.0.7:5379 -raftbind 10.0.0.7:15379';

test('non-loopback addresses are allowed once both a client password and a peer secret are set', async (t) => {
  const folder = temporaryFolder(t, 'flags');
  const file = join(folder, 'file');
  await writeFile(file, 'a secret of this test', { mode: 0o600 });
  const [password, secret] = [`-password-file ${file}`, `-secret-file ${file}`];
  const open = /^-listen 10\.0\.0\.7:5379 can be .* give -password-file or -tls-cert, or add/;
  assert.throws(() => plan(`${everywhere} ${secret}`), { message: open });
  const openRaft = /^-raftbind 10\.0\.0\.7:15379 can be .* give -secret-file, or add/;
  assert.throws(() => plan('-id id1 -raftbind 10.0.0.7:15379'), { message: openRaft });
  for (const flags of [everywhere, '-id id1', '-id id1 -insecure'])
    assert.throws(() => plan(`${flags} ${password}`), {
      message: /^clients need a password, but .* -secret-file/,
    });
  assert.throws(() => plan(`-id id1 -no-password ${password} ${secret}`), {
    message: /^-no-password does not go with/,
  });
  const { protection, warnings } = plan(`${everywhere} ${password} ${secret}`);
  const text = 'a secret of this test';
  assert.deepEqual(protection, {
    password: text,
    secret: text,
    tls: null,
  });
  assert.deepEqual(warnings, []);
  const half = plan(`${everywhere} ${secret} -insecure`).warnings;
  assert.equal(half.length, 1);
  assert.match(half[0] ?? '', /^-listen .*: there is no password and no encryption$/);
});

test('a node without data that joins with -user admits no client until it knows the ACL users', () => {
  const waits = (flags: string) =>
    toLetoNodeSettings(plan(`-id a ${flags}`), 'c1').joinsClusterWithUsers;
  assert.deepEqual(['-join :1 -user member', '-join :1', '-user member'].map(waits), [
    true,
    false,
    false,
  ]);
});

test('-trace overrides -debug, which overrides -v', () => {
  const levels = ['-v', '-v -debug', '-trace -v', '-v=false'].map(
    (switches) => plan(`-id id1 ${switches}`).level,
  );
  assert.deepEqual(levels, ['v', 'debug', 'trace', 'quiet']);
});

test('-h prints a usage text that lists every flag and the defaults', () => {
  for (const word of ['-h', '--help']) assert.equal(parseFlags(['-id', 'id1', word]), null);
  for (const line of ['-h', '-h -p 4001', '-p 4001 ./a -h', '-h join'])
    assert.equal(parseFlags(line.split(' ')), null, line);
  const lines = usage().split('\n');
  assert.equal(lines[0], 'Usage of leto:');
  const names = lines.flatMap((line) => /^ {2}-([\w-]+)/.exec(line)?.[1] ?? []);
  const expected =
    'advertise backup before-index cluster cluster-id config debug election-timeout follower h heartbeat http id init insecure no-password join listen master-name node notify-keyspace-events p password-file ' +
    'raftbind raftdir restore secret-file tls-ca tls-cert tls-key trace user user-password-file v verify';
  assert.equal(names.join(' '), expected);
  for (const initial of [':5379', ':15379', './']) {
    assert.ok(usage().includes(`(default "${initial}")`), initial);
  }
});

test('a node with an explicit id gets the same default data folder with or without an HTTP port (-p)', () => {
  assert.equal(plan('-id id1 -p 4001').folder, plan('-id id1').folder);
});

test('-election-timeout and -heartbeat are passed to the node, and rejected if they are incompatible', () => {
  const node = toLetoNodeSettings(plan('-id a -election-timeout 1-2s -heartbeat 200'), 'c1');
  const { electionTimeoutMsMin, electionTimeoutMsMax, heartbeatIntervalMs } = node;
  assert.deepEqual(
    [electionTimeoutMsMin, electionTimeoutMsMax, heartbeatIntervalMs],
    [1000, 2000, 200],
  );
  assert.throws(() => plan('-id a -heartbeat 200'), /needs an election timeout of at least 400/);
  assert.throws(
    () => plan('-id a -election-timeout soon'),
    /-election-timeout is "\(hidden\)"; it must be two times/,
  );
});
