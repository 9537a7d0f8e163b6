/** The first line of a script, such as `#!lua flags=no-writes`, which says what the script may do. */

import { type ByteString, errorReply, type Reply, splitWords } from '../../../base/index.ts';
import { latestRuleSet, type RuleSet } from '../../rule-sets.ts';

/** The flags that a script or a function may declare. */
export const scriptFlags = [
  'no-writes',
  'allow-oom',
  'allow-stale',
  'no-cluster',
  'allow-cross-slot-keys',
];

/** The maximum length of a shebang line. Splitting one into words takes 32 times its size in memory. */
export const shebangBytesMax = 4 * 1024 * 1024;

/** Null for a script without a shebang line, which Redis judges only by the commands that it calls. */
export type DeclaredFlags = readonly string[] | null;

interface ScriptHeader {
  /** The code after the shebang line, or the whole script if there is no shebang. */
  readonly text: ByteString;
  readonly flags: DeclaredFlags;
}

/** Returns the header of a script, or the error reply when it is not valid. */
export function readHeader(body: ByteString, rules = latestRuleSet): ScriptHeader | Reply {
  return body.startsWith('#!') ? readShebang(body, rules) : { text: body, flags: null };
}

function readShebang(body: ByteString, rules: RuleSet): ScriptHeader | Reply {
  const end = body.indexOf('\n');
  if (end === -1 || end > shebangBytesMax) return errorReply('ERR Invalid script shebang');
  const [engine, ...options] = splitWords(body.slice(0, end)) ?? [];
  if (engine === undefined) return errorReply('ERR Invalid engine in script shebang');
  if (engine !== '#!lua') {
    return errorReply(`ERR Unexpected engine in script shebang: ${engine}`);
  }
  const declared = new Set<string>();
  for (const option of options) {
    if (!option.startsWith('flags=')) {
      return errorReply(`ERR Unknown lua shebang option: ${option}`);
    }
    if (option === 'flags=' && rules.runsScriptsAs72) continue;
    // Do not spread `flags` into a call: there may be more of them than V8 allows arguments.
    const flags = option.slice('flags='.length).split(',');
    const unknown = flags.find((flag) => !scriptFlags.includes(flag));
    if (unknown !== undefined)
      return errorReply(`ERR Unexpected flag in script shebang: ${unknown}`);
    for (const flag of flags) declared.add(flag);
  }
  // Keep the shebang's newline, so that line numbers in errors match the user's source.
  return { text: body.slice(end), flags: scriptFlags.filter((flag) => declared.has(flag)) };
}
