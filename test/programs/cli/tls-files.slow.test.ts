/** Tests that the TLS files which `openssl` writes are accepted. */

import assert from 'node:assert/strict';
import { chmod } from 'node:fs/promises';
import { type TestContext, test } from 'node:test';
import { readTls } from '../../../src/programs/cli/shell/tls-files.ts';
import { Authority } from '../../helpers/certificates.ts';
import { missing } from '../../helpers/tools.ts';

const openssl = { skip: missing('openssl') };

async function signed(t: TestContext) {
  const authority = await Authority.create(t);
  return { authority, files: await authority.sign('node') };
}

test(
  'a matching certificate, key and CA are accepted, with a warning if others can read the key',
  openssl,
  async (t) => {
    const { files } = await signed(t);
    const read = readTls(files, '-', Date.now());
    assert.match(read?.tls.key ?? '', /PRIVATE KEY/);
    assert.deepEqual(read?.warnings, []);
    await chmod(files.key, 0o644);
    const [warning = ''] = readTls(files, '--', Date.now())?.warnings ?? [];
    assert.match(
      warning,
      /^--tls-key .* can be read by other users of this machine; run chmod 600$/,
    );
  },
);
