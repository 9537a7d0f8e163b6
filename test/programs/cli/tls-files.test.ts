/** Tests how the files given to -tls-cert, -tls-key and -tls-ca are read and validated. */

import assert from 'node:assert/strict';
import { chmodSync, readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import type { TlsSettings } from '../../../src/core/control/index.ts';
import { isWindows } from '../../../src/node/platform/system.ts';
import { parseFlags } from '../../../src/programs/cli/leto/flags.ts';
import { planLeto } from '../../../src/programs/cli/leto/plan.ts';
import { readTls } from '../../../src/programs/cli/shell/tls-files.ts';
import { secretFlags } from '../../helpers/leto.ts';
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

test('with TLS, leto may listen on non-loopback addresses without a password, but needs a secret', (t) => {
  const { cert, key, ca } = new PlainAuthority(t).sign('node');
  const everywhere = '-id id1 -listen 10.0.0.7:5379 -raftbind 10.0.0.7:15379'.split(' ');
  const tls = ['-tls-cert', cert, '-tls-key', key, '-tls-ca', ca];
  const plan = (...more: string[]) =>
    planLeto(parseFlags([...everywhere, ...tls, ...more]) ?? assert.fail());
  assert.throws(plan, { message: /^clients need a certificate, but .* -secret-file/ });
  const { protection, warnings } = plan(...secretFlags(t));
  assert.match(protection.tls?.cert ?? '', /BEGIN CERTIFICATE/);
  assert.deepEqual(warnings, []);
});

test('a private key that others can read is refused, in whichever file it is', {
  skip: isWindows && 'Windows has no file modes',
}, async (t) => {
  const { authority, files } = signed(t);
  const both = await put(
    authority,
    readFileSync(files.cert, 'utf8') + readFileSync(files.key, 'utf8'),
  );
  const read = (changed: Partial<TlsSettings>) => () =>
    readTls({ ...files, ...changed }, '--', Date.now());
  for (const file of [both, files.cert, files.ca]) chmodSync(file, 0o644);
  assert.match(read({})()?.key ?? '', /PRIVATE KEY/);
  assert.throws(read({ cert: both }), { message: /^--tls-cert .* can be read by other users/ });
  chmodSync(files.key, 0o644);
  assert.throws(read({}), {
    message: /^--tls-key .* can be read by other users .* run chmod 600 .*node\.key$/,
  });
});
