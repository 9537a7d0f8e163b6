/**
 * Reads the client password and the nodes' shared secret from files.
 *
 * A file with a byte order mark, or in UTF-16, can be decoded in two ways: as raw UTF-8, or as an editor shows it.
 * Older nodes, and clients that read the same file, use the raw form, while people type the editor's form. So a node
 * accepts both, and tries the raw form first when it authenticates. No error message contains either.
 */

import { isUtf8 } from 'node:buffer';
import { badOption, decodeText, textFormOf } from '../../../core/base/index.ts';
import {
  type FileKind,
  fileError,
  isOpenToOthers,
  readUserFile,
  typedFileBytesMax,
} from '../../../node/platform/index.ts';

/** The minimum length of the nodes' shared secret. A shorter one could be guessed from a recorded handshake. */
const secretCharsMin = 16;

interface Credential {
  /** The password or secret, with the file's bytes decoded as raw UTF-8. */
  readonly value: string;
  /** The password or secret as a text editor shows it, which is accepted too. Null if it equals `value`. */
  readonly alias: string | null;
  readonly warnings: readonly string[];
}

/**
 * Reads the secret that the nodes of a cluster share: the whole file without surrounding white space.
 * @throws {LetoError} LETO_BAD_OPTION when the file cannot be read, when other users may read it,
 * or when the secret is too short
 */
export function readSecret(file: string, flag: string): Credential {
  const kind = kindOf(flag);
  const bytes = readPrivateFile(file, kind);
  const value = bytes.toString('utf8').trim();
  const tooShort = `holds fewer than ${secretCharsMin} characters; make one with openssl rand -base64 32`;
  if (value.length < secretCharsMin) throw fileError(file, kind, tooShort);
  const { problem } = textFormOf(bytes);
  const shown = shownText(bytes)?.trim() ?? value;
  const isShort = shown.length < secretCharsMin;
  const warning = problem ?? (isShort ? tooShort : encodingWarning(bytes, value, shown));
  return {
    value,
    alias: shown === value || isShort ? null : shown,
    warnings: warning === null ? [] : [`${flag} ${file} ${warning}`],
  };
}

/**
 * Reads the client password: the first line of the file.
 * @throws {LetoError} LETO_BAD_OPTION when the file cannot be read, when other users may read it, or when its first
 * line is empty or an RTF header
 */
export function readPassword(file: string, flag: string): Credential {
  const kind = kindOf(flag);
  const bytes = readPrivateFile(file, kind);
  const [value = ''] = bytes.toString('utf8').split(/\r?\n/, 1);
  const { problem } = textFormOf(bytes);
  // Reject RTF files: their first line is a standard header, which would be a guessable password.
  if (problem !== null && value.startsWith('{\\rtf')) throw fileError(file, kind, problem);
  const [shown = ''] = shownText(bytes)?.split('\n', 1) ?? [value];
  if (value === '' || shown === '')
    throw fileError(file, kind, 'has no password on its first line');
  const warnings = [problem ?? encodingWarning(bytes, value, shown), spellingWarning(shown)];
  return {
    value,
    alias: shown === value ? null : shown,
    warnings: warnings.flatMap((warning) =>
      warning === null ? [] : [`${flag} ${file} ${warning}`],
    ),
  };
}

/** Returns both readings of a password file, if there is one, in the form that a node and a login take. */
export function passwordsOf(read: Credential | null) {
  return { password: read?.value ?? null, passwordAlias: read?.alias ?? null };
}

/**
 * Checks the name of an ACL user. The error does not quote it, because a password may have been typed after it.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function checkUserName(name: string, flag: string): string {
  if (/^[^ \p{Cc}]+$/u.test(name)) return name;
  throw badOption(`${flag} takes the name of an ACL user, without spaces or a password`);
}

/**
 * Decodes a password file as a text editor would. Returns null for a binary file, where a stray CR byte would be taken
 * for the end of the line and would shorten the password.
 */
function shownText(bytes: Buffer): string | null {
  const text = decodeText(bytes);
  return /[^\P{Cc}\t\n]/u.test(text) ? null : text;
}

/** Returns a warning if a non-ASCII password file is not UTF-8: a garbled, weaker form is then accepted too. */
function encodingWarning(bytes: Buffer, value: string, shown: string): string | null {
  const { encoding } = textFormOf(bytes);
  const isUnicode = encoding !== 'utf-8';
  if (value === shown || /^\p{ASCII}*$/u.test(shown) || (!isUnicode && isUtf8(bytes))) return null;
  const name = isUnicode ? 'UTF-16' : 'Windows-1252';
  return `is not UTF-8, and was read as ${name}; save it as UTF-8, because a garbled form that is easier to guess is accepted too`;
}

const spellings: readonly (readonly [form: RegExp, what: string])[] = [
  [/^[\s\p{Cf}]|[\s\p{Cf}\p{Cc}]$/u, 'a space or an invisible character at its start or end'],
  [/^["'“‘„].*["'”’“]$/s, 'quotes around it'],
  [/(?:^|\s)#\s/, 'a comment'],
];

/** Warns if a password seems to include stray quotes, spaces or a comment, as after `echo "pw" > file` in cmd.exe. */
function spellingWarning(password: string): string | null {
  const [, what] = spellings.find(([form]) => form.test(password)) ?? [];
  if (what === undefined) return null;
  return `has a first line with ${what}; clients must send the whole line, so remove what is not part of the password`;
}

function kindOf(flag: string): FileKind {
  return { label: flag, bytesMax: typedFileBytesMax, code: 'LETO_BAD_OPTION' };
}

function readPrivateFile(file: string, kind: FileKind): Buffer {
  const { bytes, stats } = readUserFile(file, kind);
  if (!isOpenToOthers(stats)) return bytes;
  throw fileError(file, kind, `can be read by other users of this machine; run chmod 600 ${file}`);
}
