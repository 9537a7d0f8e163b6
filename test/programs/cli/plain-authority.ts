/** A certificate authority that needs no `openssl`. It writes the simplest certificates that X.509 allows. */

import { generateKeyPairSync, type KeyObject, sign, X509Certificate } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TlsSettings } from '../../../src/core/control/index.ts';
import { type CleanupScope, temporaryFolder } from '../../helpers/resources.ts';

const dayMs = 86_400_000;
const tags = { integer: 2, bits: 3, identifier: 6, text: 12, time: 24, sequence: 48, set: 49 };

/** Encodes one value in DER. */
function der(tag: keyof typeof tags, ...parts: Buffer[]): Buffer {
  const { length } = Buffer.concat(parts);
  const long = length < 256 ? [0x81, length] : [0x82, length >> 8, length & 255];
  return Buffer.concat([Buffer.of(tags[tag], ...(length < 128 ? [length] : long)), ...parts]);
}

const ed25519 = der('sequence', der('identifier', Buffer.of(43, 101, 112)));
const commonName = der('identifier', Buffer.of(85, 4, 3));

function named(name: string): Buffer {
  return der('sequence', der('set', der('sequence', commonName, der('text', Buffer.from(name)))));
}

function inDays(days: number): Buffer {
  const date = new Date(Date.now() + days * dayMs).toISOString();
  return der('time', Buffer.from(date.replace(/[-:T]|\.\d+/g, '')));
}

export class PlainAuthority {
  readonly folder: string;
  readonly #keys = generateKeyPairSync('ed25519');

  constructor(t: CleanupScope, validDays = 2) {
    this.folder = temporaryFolder(t, 'tls');
    this.#certify('ca', this.#keys.publicKey, validDays);
  }

  /** Signs a certificate that is valid for a day, and returns the paths of its files. */
  sign(name: string): TlsSettings {
    const { publicKey, privateKey } = generateKeyPairSync('ed25519');
    const key = join(this.folder, `${name}.key`);
    writeFileSync(key, privateKey.export({ type: 'pkcs8', format: 'pem' }), { mode: 0o600 });
    return { cert: this.#certify(name, publicKey, 1), key, ca: join(this.folder, 'ca.crt') };
  }

  #certify(name: string, key: KeyObject, days: number): string {
    const validity = der('sequence', inDays(0), inDays(days));
    const subject = [named(name), key.export({ type: 'spki', format: 'der' })];
    const body = der(
      'sequence',
      der('integer', Buffer.of(1)),
      ed25519,
      named('ca'),
      validity,
      ...subject,
    );
    const signature = der('bits', Buffer.of(0), sign(null, body, this.#keys.privateKey));
    const file = join(this.folder, `${name}.crt`);
    writeFileSync(file, new X509Certificate(der('sequence', body, ed25519, signature)).toString());
    return file;
  }
}
