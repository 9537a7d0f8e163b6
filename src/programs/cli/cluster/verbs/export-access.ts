/** Builds the connection settings of `export` and `import`, for the cluster and for the server at a Redis URL. */

import { isIP } from 'node:net';
import { type ConnectionOptions, createSecureContext } from 'node:tls';
import { badOption } from '../../../../core/base/index.ts';
import { formatAddress, parseAddress } from '../../../../core/control/index.ts';
import { loginAdvice, permissionAdvice, type Tool } from '../../../../node/client/index.ts';
import type { RedisUrl, ServerAccess } from '../../../export/index.ts';
import { printError } from '../../shell/output.ts';
import { readPassword } from '../../shell/secret-files.ts';
import { readPem } from '../../shell/tls-files.ts';
import { type AccessFlags, findNodeAccess, readAccess } from './node-access.ts';

export interface CopyFlags extends AccessFlags {
  readonly force?: boolean;
  readonly skipUnsupported?: boolean;
  readonly allowInexact?: boolean;
  readonly join?: string;
  readonly redisPasswordFile?: string;
  readonly redisTlsCa?: string;
  readonly redisTlsCert?: string;
  readonly redisTlsKey?: string;
}

/** @throws {LetoError} whatever `findNodeAccess` throws */
export async function clusterAccess(
  name: string,
  flags: CopyFlags,
  tool: Tool,
): Promise<ServerAccess> {
  const advice = {
    login: `${loginAdvice(flags, tool)}, not with --redis-password-file, which is for the URL`,
    permissions: permissionAdvice(flags, tool),
    tls: 'if the cluster uses TLS, --tls-cert, --tls-key and --tls-ca',
  };
  const common = { label: 'the cluster', advice, needsAllPermissions: flags.user !== undefined };
  if (flags.join === undefined)
    return { ...(await findNodeAccess(name, 'leader', flags)), ...common };
  const address = parseAddress(flags.join);
  if (!address) throw badOption('--join takes the host:port at which a member serves clients');
  return { ...address, ...(await readAccess(flags)), ...common };
}

/** @throws {LetoError} LETO_BAD_OPTION */
export function urlAccess(url: RedisUrl, flags: CopyFlags): ServerAccess {
  const file = flags.redisPasswordFile;
  const password = file === undefined ? null : readPassword(file, '--redis-password-file');
  for (const warning of password?.warnings ?? []) printError(warning);
  return {
    host: url.host,
    port: url.port,
    user: url.user,
    label: `${url.usesTls ? 'rediss' : 'redis'}://${formatAddress(url)}`,
    password: password?.value ?? (process.env.REDISCLI_AUTH || null),
    tls: tlsOf(url, flags),
    advice: {
      login:
        'the user comes from the URL, and its password from --redis-password-file or REDISCLI_AUTH',
      tls: url.usesTls
        ? '--redis-tls-ca, --redis-tls-cert and --redis-tls-key; without TLS, write redis://'
        : 'write rediss:// if it uses TLS',
    },
  };
}

/** Returns the TLS options for an external Redis server, whose certificate must match the host name in the URL. */
function tlsOf({ host, usesTls }: RedisUrl, flags: CopyFlags): ConnectionOptions | null {
  const files = { ca: flags.redisTlsCa, cert: flags.redisTlsCert, key: flags.redisTlsKey };
  const given = Object.entries(files).flatMap(([name, file]) =>
    file === undefined ? [] : [[name, readPem(file, `--redis-tls-${name}`)] as const],
  );
  if (!usesTls && given.length > 0) throw badOption('the options --redis-tls-* need rediss://');
  if (!usesTls) return null;
  if ((files.cert === undefined) !== (files.key === undefined))
    throw badOption('--redis-tls-cert and --redis-tls-key need each other');
  try {
    const secureContext = createSecureContext(Object.fromEntries(given));
    return isIP(host) ? { secureContext } : { secureContext, servername: host };
  } catch {
    throw badOption('--redis-tls-cert and --redis-tls-key must be a pair, in unencrypted PEM form');
  }
}
