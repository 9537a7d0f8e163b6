/**
 * Defines which words of a command are secret: passwords, their hashes, and the secret with which nodes log in to each
 * other. Whatever shows a command or a log entry to people asks here.
 */

/** The placeholder for secrets and values that are not shown. */
export const hiddenText = '(hidden)';

/**
 * The beginnings of the commands whose further words are secret. ACL and CONFIG count with all their subcommands,
 * because a misspelt one still carries its password, and the replies of others hold passwords or hashes.
 */
const secretsFollow: readonly (readonly string[])[] = [
  'auth',
  'hello',
  'acl',
  'config',
  'migrate',
  'sentinel set',
  'sentinel config',
  // The form in which ACL SETUSER is forwarded and logged.
  'user_set',
].map((beginning) => beginning.split(' '));

/** The internal commands that have other commands among their arguments. Of those above, only `user_set` can run there. */
const wrappers = ['transaction', 'transaction_ro', 'for_user', 'for_user_ro'];

/** The commands that `secretsStart` may find a secret in. */
const namesWithSecrets = new Set([
  'raft',
  ...wrappers,
  ...secretsFollow.map(([name = '']) => name),
]);
const nameCharsMax = Math.max(...[...namesWithSecrets].map(({ length }) => length));

/** Returns how many of a command's words, counted from its name, may be shown. All later ones are secret. */
export function publicWordCount(words: readonly string[]): number {
  const name = words[0] ?? '';
  // Under load, the slow log asks about most commands.
  if (name.length > nameCharsMax || !namesWithSecrets.has(name.toLowerCase())) return words.length;
  return Math.min(words.length, secretsStart(words) ?? words.length);
}

function secretsStart(words: readonly string[]): number | null {
  const isAt = (word: string, at: number) => isWord(words[at], word);
  // After `RAFT FOLLOWER <mode> forwarder`, a node describes its client's login, with a digest of the password.
  if (['raft', 'follower'].every(isAt)) return 4;
  if (!wrappers.some((name) => isAt(name, 0)))
    return secretsFollow.find((beginning) => beginning.every(isAt))?.length ?? null;
  const at = words.findIndex((word) => isWord(word, 'user_set'));
  return at < 0 ? null : at + 1;
}

/** Compares the lengths first, so that a large value is never converted. */
function isWord(given: string | undefined, word: string): boolean {
  return given?.length === word.length && given.toLowerCase() === word;
}

/**
 * Hides the secrets in a log entry that a recording has already put into words. Releases up to 0.5.0
 * included the rules of ACL SETUSER, with the hashes of passwords.
 */
export function withoutOldSecrets(entryText: string): string {
  return entryText.replace(/(?<!\S)USER_SET (?!\(hidden\)).*/s, `USER_SET ${hiddenText}`);
}
