/** Makes TLS certificates with Node alone, for the quick tests. The slow tests use `openssl`, as the manual does. */
import { generateKeyPairSync, sign, X509Certificate } from 'node:crypto';
import type { TlsSettings } from '../../../src/core/control/index.ts';

const tags = { integer: 2, bits: 3, objectId: 6, text: 12, time: 23, sequence: 48, set: 49 };

/** Encodes a value of less than 256 bytes in DER. */
function der(tag: keyof typeof tags, ...parts: (Buffer | string)[]): Buffer {
  const content = Buffer.concat(parts.map((part) => Buffer.from(part)));
  const length = content.length < 128 ? [content.length] : [0x81, content.length];
  return Buffer.from([tags[tag], ...length, ...content]);
}

/** Returns a new key with a certificate that is its own authority, and is valid from 2000 to 2049. */
export function selfSigned(): TlsSettings {
  const { publicKey, privateKey: key } = generateKeyPairSync('ed25519', {
    publicKeyEncoding: { type: 'spki', format: 'der' },
    privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
  });
  const ed25519 = der('sequence', der('objectId', '\x2b\x65\x70'));
  const commonName = der('sequence', der('objectId', '\x55\x04\x03'), der('text', 'test'));
  const name = der('sequence', der('set', commonName));
  const validity = der('sequence', der('time', '000101000000Z'), der('time', '491231000000Z'));
  const signed = der('sequence', der('integer', '\x01'), ed25519, name, validity, name, publicKey);
  const cert = new X509Certificate(
    der('sequence', signed, ed25519, der('bits', '\0', sign(null, signed, key))),
  ).toString();
  return { cert, key, ca: cert };
}
