/** A reload that removes the password. The node is a stand-in, so that no port is opened to other machines. */

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { withConfigFile } from '../../../src/programs/cli/leto/config-file.js';
import { LetoLog } from '../../../src/programs/cli/leto/log.js';
import { planLeto } from '../../../src/programs/cli/leto/plan.js';
import type { LetoProtection } from '../../../src/programs/cli/leto/protection.js';
import { readAgain } from '../../../src/programs/cli/leto/read-again.js';
import { Authority } from '../../helpers/certificates.js';
import { temporaryFolder } from '../../helpers/resources.js';
import { missing } from '../../helpers/tools.js';

/** Starts with a password and the settings `before`, and then reloads a file that has only the settings `after`. */
function reload(t: TestContext, before: string, after: string) {
  const folder = temporaryFolder(t);
  const [config, passwordFile] = [join(folder, 'leto.conf'), join(folder, 'password')];
  writeFileSync(passwordFile, 'sesame', { mode: 0o600 });
  writeFileSync(config, `password-file ${passwordFile}\n${before}`);
  const given = new Map(Object.entries({ id: 'id1', config }));
  const flags = withConfigFile(given);
  const plan = planLeto(flags);
  const result = { password: plan.protection.password, log: '' };
  const protect = ({ password }: LetoProtection) => {
    result.password = password;
  };
  const log = new LetoLog(plan.id, 'quiet', (line) => {
    result.log += line;
  });
  writeFileSync(config, after);
  readAgain({ given, flags, plan }, { protect }, log);
  return result;
}

for (const flag of ['listen', 'http']) {
  test(`reloading an emptied settings file keeps the password if other machines can reach the -${flag} port`, (t) => {
    const { password, log } = reload(t, `${flag} 0.0.0.0:4001`, '');
    assert.equal(password, 'sesame');
    assert.match(log, /keeps its settings: .*0\.0\.0\.0:4001.*restart the node/);
  });
}

test('a public port keeps its password if the reloaded settings rely on TLS instead, because enabling TLS needs a restart', {
  skip: missing('openssl'),
}, async (t) => {
  const { cert, key, ca } = await (await Authority.create(t)).sign('node');
  const withTls = `listen 0.0.0.0:4001\ntls-cert ${cert}\ntls-key ${key}\ntls-ca ${ca}`;
  assert.equal(reload(t, 'listen 0.0.0.0:4001', withTls).password, 'sesame');
  assert.equal(reload(t, withTls, withTls).password, null);
});

test('a reload may remove the password on loopback, or with -insecure', (t) => {
  assert.equal(reload(t, 'listen 127.0.0.1:4001', '').password, null);
  assert.equal(reload(t, 'listen 0.0.0.0:4001', 'listen 0.0.0.0:4001\ninsecure').password, null);
});
