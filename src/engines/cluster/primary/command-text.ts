/** How `explore` names a command, as in `SET mutex:stock`, and how it knows the command again in another run. */

import { shortened, withVisibleControls } from '../../../core/base/index.ts';
import type { SentCommand } from './reply-loss.ts';

/** A pattern has this in place of each part that differs from run to run, such as a random id. */
const wildcard = '*';
const keyLengthMax = 200;

/** Their first argument is a password or a value, which is not shown, and not a key. */
const withoutSubject = /^(auth|hello|ping|echo)$/;
/** Their first argument says what they do. */
const withSubcommand = /^(script|function)$/;

/** Returns the name of a command and its first key or channel. Values are left out. */
export function describeCommand({ name, args, keys }: SentCommand): string {
  const [subject] = withoutSubject.test(name) ? [] : withSubcommand.test(name) ? args() : keys();
  const words = subject ? [name.toUpperCase(), subject] : [name.toUpperCase()];
  return withVisibleControls(shortened(words.join(' '), keyLengthMax));
}

export function fitsPattern(text: string, pattern: string): boolean {
  const [given, wanted] = [partsOf(text), partsOf(pattern)];
  if (given.length !== wanted.length) return false;
  return wanted.every((part, at) => part === wildcard || part === given[at]);
}

/** Returns the narrowest pattern that also fits one of `texts`, or `pattern` if none is the same kind of command. */
export function widenPattern(pattern: string, texts: readonly string[]): string {
  const parts = partsOf(pattern);
  const nameLength = pattern.startsWith('MULTI ') ? 3 : 1;
  const candidates = texts
    .map(partsOf)
    .filter((other) => other.length === parts.length)
    .map((other) => parts.map((part, at) => (part === other[at] ? part : wildcard)))
    .filter((wider) =>
      wider.every((part, at) => part !== wildcard || (at >= nameLength && at % 2 === 0)),
    );
  const countWildcards = (wider: readonly string[]) =>
    wider.filter((part) => part === wildcard).length;
  const [narrowest] = candidates.sort((a, b) => countWildcards(a) - countWildcards(b));
  return narrowest?.join('') ?? pattern;
}

/** Every second part is a separator. A client sends a script by its hash once the server has it. */
function partsOf(text: string): string[] {
  return text.replace(/^((?:MULTI )?EVAL)SHA/, '$1').split(/([: ])/);
}
