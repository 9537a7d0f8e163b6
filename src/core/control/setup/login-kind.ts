/** What a node's settings ask of its clients. The node's data remembers it, so that a forgotten flag opens nothing. */

import { badOption } from '../../base/index.ts';
import type { NodeSettings } from './node-settings.ts';

/** `certificate` means TLS without a password. ACL rules do not count, because they are part of the data. */
export type LoginKind = 'password' | 'certificate';

/** What a node is about to ask of its clients. */
export interface LoginChoice {
  readonly kind: LoginKind | null;
  /** True if the user has asked for no password in so many words. */
  readonly isNoneAsked: boolean;
  /** How the program's flags begin, for the error message. */
  readonly dashes: '-' | '--';
}

/** Ends each refusal to have clients log in while peers need not. */
export const secretAdvice =
  'the Raft port gives all data to a peer without a secret; make one with (umask 077; openssl rand -base64 32 > secret), ' +
  'and start every node with -secret-file secret';

type Login = Pick<NodeSettings, 'password' | 'tls' | 'asksForNoPassword'>;

export function loginKindOf({ password, tls }: Login): LoginKind | null {
  return password === null ? tls && 'certificate' : 'password';
}

export function loginChoiceOf(login: Login, dashes: LoginChoice['dashes']): LoginChoice {
  return { kind: loginKindOf(login), isNoneAsked: login.asksForNoPassword ?? false, dashes };
}

/**
 * Checks that the data at `place`, whose clients needed `had`, is not opened to more clients by mistake.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function checkLoginKept(place: string, had: LoginKind | null, choice: LoginChoice): void {
  const { kind, isNoneAsked, dashes } = choice;
  if (had === null || had === kind || kind === 'password' || isNoneAsked) return;
  const [what, flags] =
    had === 'password'
      ? ['a password', `${dashes}password-file`]
      : ['a TLS certificate', `${dashes}tls-cert, ${dashes}tls-key and ${dashes}tls-ca`];
  throw badOption(
    `clients needed ${what} for the data in ${place}; give ${flags}, or ${dashes}no-password to admit them without one`,
  );
}
