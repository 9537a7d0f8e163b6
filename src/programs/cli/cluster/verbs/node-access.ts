/** How a subcommand reaches the RESP port of a node: the options for a user, a password and TLS, and the node's address. */

import type { Command } from 'commander';
import { badOption, LetoError } from '../../../../core/base/index.ts';
import {
  type Address,
  type Capability,
  type ClusterView,
  isSupported,
  resolveNodeOrLeader,
  unsupportedText,
} from '../../../../core/control/index.ts';
import { printError } from '../../shell/output.ts';
import { checkUserName, readPassword } from '../../shell/secret-files.ts';
import { readTls } from '../../shell/tls-files.ts';
import { withCluster } from './verb.ts';

export interface AccessFlags {
  readonly user?: string;
  readonly passwordFile?: string;
  readonly tlsCert?: string;
  readonly tlsKey?: string;
  readonly tlsCa?: string;
}

export function addAccessOptions(verb: Command): Command {
  return verb
    .option('--user <name>', 'ACL user as whom to log in to the cluster (default: default)')
    .option('--password-file <file>', "file whose first line is that user's password")
    .option('--tls-cert <file>', 'certificate of this client, when the cluster uses TLS')
    .option('--tls-key <file>', 'its private key')
    .option('--tls-ca <file>', 'certificate of the CA');
}

/**
 * Reads the password and TLS files. Returns TLS as socket options (`tls`) and as cluster options (`certificates`).
 * @throws {LetoError} LETO_BAD_OPTION
 */
export async function readAccess({
  user: name,
  passwordFile,
  tlsCert,
  tlsKey,
  tlsCa,
}: AccessFlags) {
  const user = name === undefined ? null : checkUserName(name, '--user');
  const password =
    passwordFile === undefined ? null : readPassword(passwordFile, '--password-file');
  for (const warning of password?.warnings ?? []) printError(warning);
  const certificates = readTls({ cert: tlsCert, key: tlsKey, ca: tlsCa }, '--', Date.now());
  const tls =
    certificates &&
    (await import('../../../../node/runtime/index.ts')).toTlsDialOptions(certificates);
  return { user, password: password?.value ?? null, tls, certificates };
}

/**
 * Returns the address, login and TLS options for connecting to `node`, which is an id or `leader`.
 * @throws {LetoError} LETO_BAD_OPTION, LETO_NO_SUCH_CLUSTER, LETO_NO_SUCH_NODE, LETO_NODE_STATE
 */
export async function findNodeAccess(
  cluster: string,
  node: string,
  flags: AccessFlags,
  need?: { readonly verb: string; readonly capability: Capability },
) {
  const { certificates: _, ...access } = await readAccess(flags);
  const address = await withCluster(cluster, async (client) => {
    const view = (await client.watch()).view();
    if (need && !isSupported(view, need.capability))
      throw badOption(unsupportedText(need.verb, view));
    return addressOf(view, node, access.tls !== null);
  });
  return { ...address, ...access };
}

function addressOf(view: ClusterView, name: string, usesTls: boolean): Address & { node: string } {
  const id = resolveNodeOrLeader(view, name);
  const node = view.nodes.find((each) => each.id === id);
  if (node?.tls && !usesTls)
    throw badOption(`${id} speaks TLS; give --tls-cert, --tls-key and --tls-ca`);
  if (node?.state === 'running' && node.respPort !== null)
    return { node: id, host: node.host, port: node.respPort };
  throw new LetoError('LETO_NODE_STATE', `${id} is not running; name a running node`);
}
