/** Tests how the files given to -tls-cert, -tls-key and -tls-ca are read and validated. */

import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import type { TlsSettings } from '../../../src/core/control/index.ts';
import { parseFlags } from '../../../src/programs/cli/leto/flags.ts';
import { planLeto } from '../../../src/programs/cli/leto/plan.ts';
import { readTls } from '../../../src/programs/cli/shell/tls-files.ts';
import { PlainAuthority } from './plain-authority.ts';

const dayMs = 24 * 60 * 60 * 1000;

function signed(t: TestContext) {
  const authority = new PlainAuthority(t);
  return { authority, files: authority.sign('node') };
}

async function put(authority: PlainAuthority, text: string): Promise<string> {
  const file = join(authority.folder, 'other');
  await writeFile(file, text);
  return file;
}

const mistakes: readonly [
  what: string,
  change: (files: TlsSettings, authority: PlainAuthority, t: TestContext) => Promise<TlsSettings>,
  message: RegExp,
][] = [
  [
    'a missing certificate file',
    async (files) => ({ ...files, cert: '/nowhere' }),
    /^-tls-cert \/nowhere can't be read \(ENOENT\): no such file$/,
  ],
  [
    'a file that is not a certificate',
    async (files) => ({ ...files, cert: files.key }),
    /^-tls-cert .*node\.key holds no certificate in PEM form$/,
  ],
  [
    'a damaged certificate',
    async (files, authority) => {
      const text = '-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n';
      return { ...files, cert: await put(authority, text) };
    },
    /holds a certificate that can't be read$/,
  ],
  [
    'the key of another certificate',
    async (files, authority) => ({ ...files, key: authority.sign('other').key }),
    /^-tls-key .*other\.key is not the key of -tls-cert .*node\.crt$/,
  ],
  [
    'a file that is not a key',
    async (files) => ({ ...files, key: files.cert }),
    /^-tls-key .* holds no unencrypted private key in PEM form$/,
  ],
  [
    'a CA that did not sign the certificate',
    async (files, _, t) => ({ ...files, ca: join(new PlainAuthority(t).folder, 'ca.crt') }),
    /^-tls-cert .*node\.crt is not signed by -tls-ca /,
  ],
];

for (const [what, change, message] of mistakes) {
  test(`TLS setup rejects ${what} with an error that names the flag and the file`, async (t) => {
    const { authority, files } = signed(t);
    const changed = await change(files, authority, t);
    assert.throws(() => readTls(changed, '-', Date.now()), { code: 'LETO_BAD_OPTION', message });
  });
}

test('a certificate that has expired or is not yet valid is rejected', async (t) => {
  const { files } = signed(t);
  const late = { code: 'LETO_BAD_OPTION', message: /^-tls-cert .*node\.crt expired on / };
  assert.throws(() => readTls(files, '-', Date.now() + 1.5 * dayMs), late);
  const early = { code: 'LETO_BAD_OPTION', message: /^-tls-cert .* is not valid before / };
  assert.throws(() => readTls(files, '-', Date.now() - dayMs), early);
  const outliving = new PlainAuthority(t, 0.25).sign('node');
  assert.throws(() => readTls(outliving, '-', Date.now() + dayMs / 2), /the CA of .* expired/);
});

test('with TLS, leto may listen on non-loopback addresses without a password or secret', async (t) => {
  const { cert, key, ca } = new PlainAuthority(t).sign('node');
  const everywhere = '-id id1 -listen 10.0.0.7:5379 -raftbind 10.0.0.7:15379'.split(' ');
  const flags = parseFlags([...everywhere, '-tls-cert', cert, '-tls-key', key, '-tls-ca', ca]);
  assert.ok(flags);
  const { protection, warnings } = planLeto(flags);
  assert.match(protection.tls?.cert ?? '', /BEGIN CERTIFICATE/);
  assert.equal(warnings.length, 1);
  assert.match(warnings[0] ?? '', /any certificate of the -tls-ca counts as a node/);
});
