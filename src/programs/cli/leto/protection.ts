/**
 * Reads a node's password, peer secret and TLS files, and refuses to expose an unprotected port to other machines. The
 * TLS files are validated in ../shell/tls-files.ts.
 */

import { badOption } from '../../../core/base/index.ts';
import {
  type Address,
  endOverrideCommand,
  formatAddress,
  isLoopback,
  loginKindOf,
  secretAdvice,
  type TlsSettings,
} from '../../../core/control/index.ts';
import type { Credentials } from '../../../node/client/index.ts';
import { checkUserName, readPassword, readSecret } from '../shell/secret-files.ts';
import { readTls } from '../shell/tls-files.ts';
import type { FlagName, FlagValues } from './flags.ts';
import type { MemberEndpoint } from './http-member.ts';

/** The contents of the password, peer secret and TLS files. Each is null if its flag was not given. */
export interface LetoProtection {
  readonly password: string | null;
  /** From -no-password. */
  readonly asksForNoPassword?: true;
  readonly secret: string | null;
  readonly tls: TlsSettings | null;
  /** From -user: how to log in to other members. It has no effect on who may log in to this node. */
  readonly login?: Credentials;
}

interface ReadProtection {
  readonly protection: LetoProtection;
  readonly warnings: readonly string[];
}

/**
 * Reads the files of -password-file, -user-password-file, -secret-file and -tls-*.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function readProtection(flags: FlagValues): ReadProtection {
  const passwordFile = flags.get('password-file');
  const isOpen = Boolean(flags.get('no-password'));
  if (isOpen && passwordFile !== undefined)
    throw badOption('-no-password does not go with -password-file; leave one of them out');
  const secretFile = flags.get('secret-file');
  const files = { cert: flags.get('tls-cert'), key: flags.get('tls-key'), ca: flags.get('tls-ca') };
  const tls = readTls(files, '-', Date.now());
  const password = passwordFile === undefined ? null : readPassword(passwordFile, '-password-file');
  const secret = secretFile === undefined ? null : readSecret(secretFile, '-secret-file');
  const user = flags.get('user');
  const userFile = flags.get('user-password-file');
  if (userFile !== undefined && user === undefined)
    throw badOption('-user-password-file needs -user, which names the user');
  const own = userFile === undefined ? null : readPassword(userFile, '-user-password-file');
  const protection = {
    password: password?.value ?? null,
    ...(isOpen && { asksForNoPassword: isOpen }),
    secret,
    tls,
    ...(user !== undefined && {
      login: { user: checkUserName(user, '-user'), password: (own ?? password)?.value ?? null },
    }),
  };
  return { protection, warnings: [password, own].flatMap((read) => read?.warnings ?? []) };
}

/**
 * A peer gets all data, so the Raft port must not be a way around the clients' login. A client's certificate opens that
 * port too. ACL rules are checked by the node, once it has read them.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function checkSecret(protection: LetoProtection): void {
  const kind = loginKindOf(protection);
  if (kind !== null && protection.secret === null)
    throw badOption(`clients need a ${kind}, but ${secretAdvice}`);
}

/** Returns how to reach the member at `address`. Without -user, it is taken to have this node's password. */
export function memberAt(address: Address, protection: LetoProtection): MemberEndpoint {
  const { password, tls, login } = protection;
  return { ...address, password, tls, ...login };
}

/** A port that the node listens on, and how it is protected. */
export interface ListenEndpoint {
  readonly flag: FlagName;
  readonly address: Address;
  readonly risk: string;
  readonly isProtected: boolean;
  readonly missingProtection: string;
  readonly remedy: string;
}

/** The ports on which a node serves clients, and what protects them. */
export interface ClientPorts {
  readonly listen: Address;
  readonly http: Address | null;
  readonly protection: LetoProtection;
}

/** Describes the client ports of a node that admits clients without a password. */
export function openEndpoints({ listen, http, protection }: ClientPorts): ListenEndpoint[] {
  const common = {
    risk: 'anyone there can read and write all keys',
    isProtected: protection.tls !== null,
    missingProtection: 'no password and no encryption',
    remedy: 'choose a loopback address, give -password-file or -tls-cert',
    ...(protection.password !== null && {
      risk: 'the ACL rule nopass lets anyone there in without the configured password',
      remedy: `start on a loopback address and send ${endOverrideCommand}`,
    }),
  };
  const resp: ListenEndpoint = { ...common, flag: 'listen', address: listen };
  return http ? [resp, { ...common, flag: 'http', address: http }] : [resp];
}

/** True if `exposureWarnings` would refuse a client port, were clients admitted without a password. */
export function needsLogin(ports: ClientPorts, isInsecure: boolean): boolean {
  return !isInsecure && openEndpoints(ports).some(isExposed);
}

function isExposed({ address, isProtected }: ListenEndpoint): boolean {
  return !isLoopback(address) && !isProtected;
}

/**
 * Returns warnings for a port that is reachable and unprotected on purpose (-insecure).
 * @throws {LetoError} LETO_BAD_OPTION when it is reachable and unprotected without -insecure
 */
export function exposureWarnings(endpoint: ListenEndpoint, isInsecure: boolean): string[] {
  const { flag, address, risk, missingProtection, remedy } = endpoint;
  if (!isExposed(endpoint)) return [];
  const text = `-${flag} ${formatAddress(address)} can be reached from other machines, and ${risk}`;
  if (isInsecure) return [`${text}: there is ${missingProtection}`];
  throw badOption(`${text}; ${remedy}, or add -insecure`);
}
