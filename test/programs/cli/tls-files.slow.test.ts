/** Tests which of the TLS files that `openssl` writes are accepted. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { checkNodeCertificate, readTls } from '../../../src/programs/cli/shell/tls-files.ts';
import { Authority, weakKey } from '../../helpers/certificates.ts';
import { missing } from '../../helpers/tools.ts';

test('a matching certificate, key and CA are accepted, unless OpenSSL finds a key too weak', {
  skip: missing('openssl'),
}, async (t) => {
  const [strong, weak] = await Promise.all([Authority.create(t), Authority.create(t, weakKey)]);
  assert.match(readTls(await strong.sign('node'), '-', Date.now())?.key ?? '', /PRIVATE KEY/);
  for (const [files, message] of [
    [
      await strong.sign('weak', weakKey),
      /^OpenSSL refuses -tls-cert .*weak\.crt \(.*too small\); make/,
    ],
    [await weak.sign('node'), /^OpenSSL refuses the CA of -tls-cert .* \(.*too small\); make/],
  ] as const)
    assert.throws(() => readTls(files, '-', Date.now()), { code: 'LETO_BAD_OPTION', message });
});

test('a node needs a certificate that is for both servers and clients', {
  skip: missing('openssl'),
}, async (t) => {
  const authority = await Authority.create(t);
  const checkFor = async (usages?: string) => {
    const files = await authority.sign('node', undefined, usages);
    checkNodeCertificate(readTls(files, '-', Date.now()));
  };
  for (const usages of [undefined, 'clientAuth,serverAuth']) await checkFor(usages);
  for (const usages of ['serverAuth', 'clientAuth'])
    await assert.rejects(checkFor(usages), /a node is both; make one with/);
});
