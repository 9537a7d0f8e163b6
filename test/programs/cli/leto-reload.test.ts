/** A reload that removes the password. The node is a stand-in, so that no port is opened to other machines. */

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { withConfigFile } from '../../../src/programs/cli/leto/config-file.ts';
import { LetoLog } from '../../../src/programs/cli/leto/log.ts';
import { planLeto } from '../../../src/programs/cli/leto/plan.ts';
import type { LetoProtection } from '../../../src/programs/cli/leto/protection.ts';
import { readAgain } from '../../../src/programs/cli/leto/read-again.ts';
import { secretFlags } from '../../helpers/leto.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { copyVersion1Folder } from '../../node/storage/version-1-data.ts';
import { PlainAuthority } from './plain-authority.ts';

/** Starts with the first settings, and reloads each of the others in turn. A line `password` names a password file. */
function reload(t: TestContext, first: string, ...later: string[]) {
  const folder = temporaryFolder(t);
  const [config, passwordFile] = [join(folder, 'leto.conf'), join(folder, 'password')];
  const save = (text: string) =>
    writeFileSync(config, text.replace(/^password$/m, `password-file ${passwordFile}`));
  writeFileSync(passwordFile, 'sesame', { mode: 0o600 });
  save(first);
  const [, secret = ''] = secretFlags(t);
  const given = new Map(Object.entries({ id: 'id1', config, 'secret-file': secret }));
  const flags = withConfigFile(given);
  const plan = planLeto(flags);
  const node = {
    protection: plan.protection,
    isUnprotectedWith: ({ password }: LetoProtection) => password === null,
    protect({ password }: LetoProtection) {
      this.protection = { ...this.protection, password };
    },
  };
  const lines: string[] = [];
  const log = new LetoLog(plan.id, 'quiet', (line) => lines.push(line));
  for (const text of later) {
    save(text);
    readAgain({ given, flags, plan }, node, log);
  }
  return { password: node.protection.password, log: lines.join('') };
}

for (const flag of ['listen', 'http']) {
  test(`reloading an emptied settings file keeps the password if other machines can reach the -${flag} port`, (t) => {
    const { password, log } = reload(t, `password\n${flag} 0.0.0.0:4001`, '');
    assert.equal(password, 'sesame');
    assert.match(log, /keeps its settings: .*0\.0\.0\.0:4001.*restart the node/);
  });
}

test('a publicly reachable node keeps its password if a reloaded config relies on TLS instead, because enabling TLS needs a restart', (t) => {
  const { cert, key, ca } = new PlainAuthority(t).sign('node');
  const withTls = `listen 0.0.0.0:4001\ntls-cert ${cert}\ntls-key ${key}\ntls-ca ${ca}`;
  assert.equal(reload(t, 'password\nlisten 0.0.0.0:4001', withTls).password, 'sesame');
  assert.equal(reload(t, `password\n${withTls}`, withTls).password, null);
});

test('a config reload can remove the password if the node listens on loopback or has -insecure set', (t) => {
  assert.equal(reload(t, 'password\nlisten 127.0.0.1:4001', '').password, null);
  assert.equal(
    reload(t, 'password\nlisten 0.0.0.0:4001', 'listen 0.0.0.0:4001\ninsecure').password,
    null,
  );
});

test('a publicly reachable node keeps its password when an empty config is reloaded, even if an earlier reload set that password', (t) => {
  const listen = 'listen 0.0.0.0:4001';
  assert.equal(reload(t, `${listen}\ninsecure`, `${listen}\npassword`, '').password, 'sesame');
});

test('a reload keeps the password if the node could not start again with the new settings', (t) => {
  // For a node with data, planning leaves the client ports unchecked.
  const folder = temporaryFolder(t);
  copyVersion1Folder(join(folder, 'data'));
  const common = `raftdir ${join(folder, 'data')}\nraftbind 127.0.0.1:4002`;
  const { password, log } = reload(t, `password\n${common}`, `listen 0.0.0.0:4001\n${common}`);
  assert.equal(password, 'sesame');
  assert.match(log, /keeps its settings/);
});

test('a reload names each changed setting that needs a restart', (t) => {
  const changes = {
    'raftdir other': 'its folder',
    'cluster-id c1': 'its cluster',
    'listen :1': 'its addresses',
    'http :1': 'its addresses',
    'advertise :1': 'its addresses',
    'heartbeat 20': 'its timing',
    'follower proxy': 'its follower mode',
    'master-name main': "the master's name",
    'notify-keyspace-events Ex': 'its keyspace events',
  };
  for (const [line, name] of Object.entries(changes))
    assert.match(reload(t, '', line).log, new RegExp(`must be restarted to change ${name}"`));
  assert.doesNotMatch(reload(t, '', 'password\ndebug').log, /restarted/);
});
