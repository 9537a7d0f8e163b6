/** Reads the client password and the nodes' shared secret from files. No error message contains either. */

import type { Stats } from 'node:fs';
import { badOption } from '../../../core/base/index.ts';
import {
  type FileKind,
  fileError,
  isOpenToOthers,
  readUserFile,
  textOfFile,
  typedFileBytesMax,
} from '../../../node/platform/index.ts';

/** The minimum length of the nodes' shared secret. A shorter one could be guessed from a recorded handshake. */
const secretCharsMin = 16;

interface Password {
  readonly value: string;
  readonly warnings: readonly string[];
}

/**
 * Reads the secret that the nodes of a cluster share: the whole file without surrounding white space.
 * @throws {LetoError} LETO_BAD_OPTION when the file cannot be read, when other users may read it,
 * or when the secret is too short
 */
export function readSecret(file: string, flag: string): string {
  const secret = readPrivateFile(file, flag).trim();
  if (secret.length >= secretCharsMin) return secret;
  throw badOption(
    `${flag} ${file} holds fewer than ${secretCharsMin} characters; make one with openssl rand -base64 32`,
  );
}

/**
 * Reads the client password: the first line of the file.
 * @throws {LetoError} LETO_BAD_OPTION when the file cannot be read, when other users may read it, or when its first
 * line is no password
 */
export function readPassword(file: string, flag: string): Password {
  const [value = ''] = readPrivateFile(file, flag).split('\n', 1);
  // TextEdit saves rich text by default. Its first line is always the same, so anybody could guess it.
  if (value === '' || value.startsWith('{\\rtf'))
    throw badOption(
      `${flag} ${file} has no password on its first line; write it there as plain text`,
    );
  const [, what] = spellings.find(([form]) => form.test(value)) ?? [];
  const warning = `${flag} ${file} has a first line with ${what}; clients must send the whole line, so remove what is not part of the password`;
  return { value, warnings: what === undefined ? [] : [warning] };
}

/**
 * Checks the name of an ACL user. The error does not quote it, because a password may have been typed after it.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function checkUserName(name: string, flag: string): string {
  if (/^[^ \p{Cc}]+$/u.test(name)) return name;
  throw badOption(`${flag} takes the name of an ACL user, without spaces or a password`);
}

/** What may have strayed into a password, as after `echo "pw" > file` in cmd.exe. */
const spellings: readonly (readonly [form: RegExp, what: string])[] = [
  [/^[\s\p{Cf}]|[\s\p{Cf}\p{Cc}]$/u, 'a space or an invisible character at its start or end'],
  [/^["'“‘„].*["'”’“]$/s, 'quotes around it'],
  [/(?:^|\s)#\s/, 'a comment'],
];

function readPrivateFile(file: string, flag: string): string {
  const kind = { label: flag, bytesMax: typedFileBytesMax, code: 'LETO_BAD_OPTION' } as const;
  const { bytes, stats } = readUserFile(file, { ...kind, isSecret: true });
  checkPrivate(file, kind, stats);
  return textOfFile(bytes, file, kind);
}

/** @throws {LetoError} when other users may read the file */
export function checkPrivate(file: string, kind: FileKind, stats: Stats): void {
  if (!isOpenToOthers(stats)) return;
  throw fileError(file, kind, `can be read by other users of this machine; run chmod 600 ${file}`);
}
