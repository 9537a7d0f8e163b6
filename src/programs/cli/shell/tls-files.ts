/**
 * Reads and validates the files of -tls-cert, -tls-key and -tls-ca, for `leto` and `leto-cluster`. The connections that
 * use them are set up in src/node/runtime and src/node/transport.
 */

import { createPrivateKey, type KeyObject, X509Certificate } from 'node:crypto';
import { badOption } from '../../../core/base/index.ts';
import type { TlsSettings } from '../../../core/control/index.ts';
import { readUserFile, textOfFile } from '../../../node/platform/index.ts';
import { checkPrivate } from './secret-files.ts';

/** The size limit of a PEM file. A bundle of all public CAs takes about 200 KiB. */
export const pemBytesMax = 4 * 1024 ** 2;

/** The paths of the PEM files; undefined where an option was not given. */
type TlsFiles = { readonly [name in keyof TlsSettings]: string | undefined };

/** Returns the TLS option names for error messages. `leto` uses one dash, and `leto-cluster` two. */
function optionsWith(dashes: '-' | '--') {
  return { cert: `${dashes}tls-cert`, key: `${dashes}tls-key`, ca: `${dashes}tls-ca` };
}

/**
 * Reads the three files and checks that they belong together, so that a mistake is reported here
 * and not by a failing handshake. Returns null when none is given.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function readTls(
  { cert, key, ca }: TlsFiles,
  dashes: '-' | '--',
  nowMs: number,
): TlsSettings | null {
  if (cert === undefined && key === undefined && ca === undefined) return null;
  const options = optionsWith(dashes);
  if (cert === undefined || key === undefined || ca === undefined) {
    throw badOption(`TLS needs all of ${options.cert}, ${options.key} and ${options.ca}`);
  }
  return readAll({ cert, key, ca }, options, nowMs);
}

function readAll(files: TlsSettings, options: TlsSettings, nowMs: number): TlsSettings {
  const cert = readPem(files.cert, options.cert);
  const key = readPem(files.key, options.key);
  const ca = readPem(files.ca, options.ca);
  const certLabel = `${options.cert} ${files.cert}`;
  const keyLabel = `${options.key} ${files.key}`;
  const caLabel = `${options.ca} ${files.ca}`;
  const [own, ...chain] = certificatesIn(cert, certLabel) as [
    X509Certificate,
    ...X509Certificate[],
  ];
  const authorities = certificatesIn(ca, caLabel);
  if (!own.checkPrivateKey(keyIn(key, keyLabel))) {
    throw badOption(`${keyLabel} is not the key of ${certLabel}`);
  }
  checkValidity(own, certLabel, nowMs);
  const issuer = [...chain, ...authorities].find((candidate) => hasIssued(candidate, own));
  if (!issuer) throw badOption(`${certLabel} is not signed by ${caLabel}`);
  checkValidity(issuer, `the CA of ${certLabel}`, nowMs);
  checkWithOpenSsl({ cert, key, ca }, certLabel);
  // OpenSSL judges a CA's key only as part of a chain, and so otherwise not before the first handshake.
  checkWithOpenSsl({ cert: `${own}${issuer}`, key, ca }, `the CA of ${certLabel}`);
  return { cert, key, ca };
}

/** The ids of the extended key usages `serverAuth` and `clientAuth`. */
const nodeUsages = ['1.3.6.1.5.5.7.3.1', '1.3.6.1.5.5.7.3.2'];

/**
 * A node dials its peers with the certificate that it serves. Open connections would hide a wrong one until a restart.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function checkNodeCertificate(tls: TlsSettings | null): void {
  const usages = (tls && new X509Certificate(tls.cert).keyUsage) ?? nodeUsages;
  if (nodeUsages.every((usage) => usages.includes(usage))) return;
  throw badOption(
    '-tls-cert is not for both servers and clients, but a node is both; make one with ' +
      'extendedKeyUsage=serverAuth,clientAuth, or without that extension',
  );
}

/** OpenSSL refuses some well-formed certificates, such as those with an RSA key of 1,024 bits. */
function checkWithOpenSsl(tls: TlsSettings, label: string): void {
  try {
    // Not imported, because most runs of the programs need no TLS.
    process.getBuiltinModule('node:tls').createSecureContext(tls);
  } catch (error) {
    const { reason = 'no reason given' } = error as { readonly reason?: string };
    throw badOption(
      `OpenSSL refuses ${label} (${reason}); make a new one, as docs/operating/security.md shows`,
    );
  }
}

/**
 * Reads a PEM file and trims its lines, because OpenSSL rejects PEM that was pasted with indentation.
 * @throws {LetoError} LETO_BAD_OPTION, also when the file holds a private key that other users may read
 */
export function readPem(file: string, label: string): string {
  const kind = { label, bytesMax: pemBytesMax, code: 'LETO_BAD_OPTION' } as const;
  const { bytes, stats } = readUserFile(file, { ...kind, isSecret: true });
  if (bytes[0] === 0x30 && (bytes[1] ?? 0) > 0x80)
    throw badOption(
      `${label} ${file} is binary (DER or PKCS #12); convert it to PEM form with openssl`,
    );
  const lines = textOfFile(bytes, file, kind).split('\n');
  const text = lines.map((line) => line.trim()).join('\n');
  // A certificate's file may hold its key too.
  if (text.includes('PRIVATE KEY-----')) checkPrivate(file, kind, stats);
  return text;
}

function certificatesIn(text: string, label: string): X509Certificate[] {
  const blocks = text.match(/-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----/gs) ?? [];
  if (blocks.length === 0) throw badOption(`${label} holds no certificate in PEM form`);
  try {
    return blocks.map((block) => new X509Certificate(block));
  } catch {
    throw badOption(`${label} holds a certificate that can't be read`);
  }
}

/** Parses a private key. OpenSSL's error is not passed on, because it might contain parts of the key. */
function keyIn(text: string, label: string): KeyObject {
  try {
    return createPrivateKey(text);
  } catch {
    throw badOption(`${label} holds no unencrypted private key in PEM form`);
  }
}

function checkValidity(
  { validFrom, validTo }: X509Certificate,
  label: string,
  nowMs: number,
): void {
  if (nowMs > Date.parse(validTo)) throw badOption(`${label} expired on ${validTo}`);
  if (nowMs < Date.parse(validFrom)) throw badOption(`${label} is not valid before ${validFrom}`);
}

function hasIssued(authority: X509Certificate, certificate: X509Certificate): boolean {
  return certificate.checkIssued(authority) && certificate.verify(authority.publicKey);
}
