/**
 * Reads the password of the clients and the secret of the nodes.
 *
 * A file with a byte order mark, or in UTF-16, has two readings: its bytes taken as UTF-8, and what an editor shows.
 * Older nodes, and clients that read the same file, use the first. People type the second. So a node accepts both, and
 * offers the first one first. No message contains either.
 */

import { isUtf8 } from 'node:buffer';
import { decodeText, textFormOf } from '../../../core/base/index.js';
import {
  type FileKind,
  fileError,
  isOpenToOthers,
  readUserFile,
  typedFileBytesMax,
} from '../../../node/platform/index.js';

/** An attacker who recorded a handshake could guess a shorter secret. */
const secretCharsMin = 16;

/** A password or a secret. */
interface Credential {
  /** The reading of the bytes as UTF-8. */
  readonly value: string;
  /** What an editor shows, if that differs. */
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
  const doubt = problem ?? (isShort ? tooShort : encodingDoubt(bytes, value, shown));
  return {
    value,
    alias: shown === value || isShort ? null : shown,
    warnings: doubt === null ? [] : [`${flag} ${file} ${doubt}`],
  };
}

/**
 * Reads the password of the clients: the first line of the file.
 * @throws {LetoError} LETO_BAD_OPTION when the file cannot be read, when other users may read it,
 * or when its first line is no password
 */
export function readPassword(file: string, flag: string): Credential {
  const kind = kindOf(flag);
  const bytes = readPrivateFile(file, kind);
  const [value = ''] = bytes.toString('utf8').split(/\r?\n/, 1);
  const { problem } = textFormOf(bytes);
  // The first line of RTF is the same in everybody's files.
  if (problem !== null && value.startsWith('{\\rtf')) throw fileError(file, kind, problem);
  const [shown = ''] = shownText(bytes)?.split('\n', 1) ?? [value];
  if (value === '' || shown === '')
    throw fileError(file, kind, 'has no password on its first line');
  const doubts = [problem ?? encodingDoubt(bytes, value, shown), spellingDoubt(shown)];
  return {
    value,
    alias: shown === value ? null : shown,
    warnings: doubts.flatMap((doubt) => (doubt === null ? [] : [`${flag} ${file} ${doubt}`])),
  };
}

/** Returns null for random bytes: a CR among them is no line end, and must not yield a shorter password. */
function shownText(bytes: Buffer): string | null {
  const text = decodeText(bytes);
  return /[^\P{Cc}\t\n]/u.test(text) ? null : text;
}

/** Outside ASCII, the bytes of another encoding lose much of their meaning when they are taken as UTF-8. */
function encodingDoubt(bytes: Buffer, value: string, shown: string): string | null {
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

/** `echo "horse" > file` in cmd.exe writes the quotes and the space. They may also be meant. */
function spellingDoubt(password: string): string | null {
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
