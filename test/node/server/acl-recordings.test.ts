/** Compares ACL categories, and the rules that ACL SETUSER refuses, with recordings of Redis 7.2. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { categories } from '../../../src/core/kv/index.ts';
import { readRecording } from '../../core/kv/recordings.ts';
import { categoriesTable, categoryLines, ruleAnswers, rulesTable } from './acl-answers.ts';
import { startLeader } from './test-node.ts';

const nameIn = (line: string) => line.split(' ', 1)[0] ?? '';
const under = (name: string, words: string) => words.split(' ').map((word) => `${name}|${word}`);
const admin = (name: string) => `${name} @admin @dangerous @slow`;
const slow = (name: string) => `${name} @slow`;

/** Our categories wherever they are not those of Redis. */
const ownCategories = [
  // Redis lacks these commands.
  'delete @keyspace @slow @write',
  ...['join', 'leave', 'snapshot', ...under('raft', 'chunk join leave log transfer')].map(admin),
  ...['raft', ...under('raft', 'follower help leader reads session status')].map(slow),
  // Redis does not list the subcommands of DEBUG, but gives them the same categories.
  ...under('debug', 'help sleep').map(admin),
  // A Sentinel has its own users. Here an application finds the leader as the user that it works with.
  ...[
    'sentinel',
    ...under(
      'sentinel',
      'ckquorum get-master-addr-by-name master masters myid replicas sentinels slaves',
    ),
  ].map(slow),
];

/** The commands of Redis that nodes lack. A rule that names one is refused, unlike one for a missing subcommand. */
const absentCommands =
  'dump migrate pfdebug pfselftest psync replconf restore restore-asking sync'.split(' ');

test('every command and subcommand has the ACL categories that it has in Redis', async (t) => {
  const ours = await categoryLines(await (await startLeader(t)).connect(t));
  const theirs = readRecording(categoriesTable);
  assert.deepEqual(ours.filter((line) => !theirs.includes(line)).sort(), ownCategories.toSorted());
  const names = ours.map(nameIn);
  const absent = theirs.map(nameIn).filter((name) => !names.includes(name) && !name.includes('|'));
  assert.deepEqual(absent, absentCommands);
});

test('ACL CAT and COMMAND LIST agree with COMMAND INFO on every category', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  const lines = await categoryLines(client);
  for (const category of categories) {
    const names = lines.filter((line) => line.split(' ').includes(`@${category}`)).map(nameIn);
    await client.check(
      [`acl cat ${category.toUpperCase()}`, names],
      [`command list filterby aclcat ${category}`, names],
    );
  }
});

test('ACL SETUSER refuses the rules that Redis refuses, with the same errors', async (t) => {
  const ours = await ruleAnswers(await (await startLeader(t)).connect(t));
  const theirs = readRecording(rulesTable);
  assert.equal(ours.length, theirs.length);
  const differences = ours.filter(({ answer }, at) => answer !== theirs[at]);
  // Nodes lack the command.
  assert.deepEqual(
    differences.map(({ call }) => call),
    ['+dump', '-dump'],
  );
});

test('a rule may name any subcommand that Redis or a node has, but no misspelling of a name', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  const lines = [...readRecording(categoriesTable), ...ownCategories];
  const names = lines
    .map(nameIn)
    .filter((name) => !absentCommands.includes(name) && !name.startsWith('debug|'));
  await client.check([
    `acl setuser ann ${names.map((name) => `+${name} -${name}`).join(' ')}`,
    '+OK',
  ]);
  client.send(...names.map((name) => `acl setuser ann -${name}q`));
  for (const reply of await client.values(names.length))
    assert.match(String(reply), /Unknown command or category name/);
});

test('a stored rule that denies a first argument still holds', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  await client.check([
    'user_set secret nopass ann ~* +@all -get|foo -select|1 -debug|sleep',
    '+OK',
  ]);
  for (const call of ['get foo', 'select 1', 'debug sleep 0'])
    await client.check([`acl dryrun ann ${call}`, /no permissions to run/]);
  await client.check(['acl dryrun ann select 2', '+OK']);
});

test('a user without @write can list functions, but cannot change them', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  await client.check(
    ['acl setuser ann on >pw ~* +@all -@write', '+OK'],
    ['auth ann pw', '+OK'],
    ['function list', []],
  );
  for (const call of ['LOAD replace x', 'delete x', 'flush', 'restore x'])
    await client.check([`function ${call}`, /^-NOPERM/]);
});

test('a stored user with misspelt rules can still be changed', async (t) => {
  const client = await (await startLeader(t)).connect(t);
  await client.check(
    // This is the entry that an earlier release logs for ACL SETUSER.
    ['user_set secret nopass ann on +@all -config|sett -acl| (+get|b|c)', '+OK'],
    ['acl setuser ann -config|set +acl', '+OK'],
  );
  assert.match(
    String(await client.ask('acl list')),
    /ann on sanitize-payload resetchannels \+@all -config\|sett -config\|set \+acl \(resetchannels -@all \+get\|b\|c\)/,
  );
});
