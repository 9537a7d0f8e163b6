/** Parses the URL or file argument of `export` and `import`. Errors never quote a URL: it may hold a password. */

import { badOption } from '../../core/base/index.ts';
import { type Address, parseAddress } from '../../core/control/index.ts';

export interface RedisUrl extends Address {
  readonly usesTls: boolean;
  /** The ACL user; null for the default one. */
  readonly user: string | null;
}

const portDefault = 6379;
const urlForm = 'redis://[user@]host[:port], or rediss:// for TLS';

/**
 * Returns the server that a URL names. Null when the text is the path of a file.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function readUrlOrFile(text: string): RedisUrl | null {
  if (/^\s*([a-z][a-z0-9+.-]+:\/\/|(redis|valkey)s?:\/)/i.test(text)) return readUrl(text);
  if (text === '' || text === '-') throw badOption(`name a file, or a server as ${urlForm}`);
  if (parseAddress(text.slice(text.lastIndexOf('@') + 1)) === null) return null;
  throw badOption(`write a server as ${urlForm}; write a file with such a name as ./name`);
}

function readUrl(text: string): RedisUrl {
  if (/\/\/[^@]*:.*@|[?&]password=/is.test(text)) {
    throw badOption(
      'a password in the URL shows in ps and in the history of the shell; ' +
        'remove it, and give it with --redis-password-file or in REDISCLI_AUTH',
    );
  }
  const url = URL.canParse(text) ? new URL(text) : null;
  const [, tls] = /^(?:redis|valkey)(s?):$/.exec(url?.protocol ?? '') ?? [];
  const address = url?.hostname ? parseAddress(`${url.hostname}:${url.port || portDefault}`) : null;
  if (!url || !address || tls === undefined || url.search !== '' || url.hash !== '')
    throw badOption(`the URL must have the form ${urlForm}`);
  if (!['', '/', '/0'].includes(url.pathname))
    throw badOption('all databases are moved, each to its own number; remove the path of the URL');
  return { ...address, usesTls: tls === 's', user: userOf(url) };
}

function userOf({ username }: URL): string | null {
  try {
    return decodeURIComponent(username) || null;
  } catch {
    throw badOption('the user in the URL has a % that starts no escape; write it as %25');
  }
}
