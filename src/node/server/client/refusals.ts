/** Turns the refusal of a client's command into a reply and, if it is the gate's, into an entry of ACL LOG. */

import { errorReply, type Reply } from '../../../core/base/index.ts';
import type { AccessLog } from '../access/access-log.ts';
import type { Refuse } from '../access/gate.ts';
import { describeClient } from './client-list.ts';
import type { Connection } from './connection.ts';

const changedSinceMulti =
  'NOPERM ACLs rules changed between the moment the transaction was accumulated and the EXEC call. This ' +
  'command is no longer allowed for the following reason: no permission to';
const deniedActions = {
  command: 'execute the command or subcommand',
  key: 'touch the specified keys',
  channel: 'access one of the channels used as arguments',
};

export function reportRefusal(
  log: AccessLog,
  connection: Connection,
  { denial, reply }: Refuse,
): Reply {
  const { transaction, login } = connection.client;
  const context = transaction ? 'multi' : 'toplevel';
  if (denial)
    log.add({ ...denial, context, username: login.name, clientInfo: describeClient(connection) });
  return reply;
}

/** Like `reportRefusal`, for a command that was allowed when it was queued. */
export function reportRefusalAtExec(
  log: AccessLog,
  connection: Connection,
  refusal: Refuse,
): Reply {
  reportRefusal(log, connection, refusal);
  return errorReply(`${changedSinceMulti} ${deniedActions[refusal.denial?.reason ?? 'command']}`);
}

/** Wraps the error that rejected an EXEC in an EXECABORT reply. */
export function discarded(refusal: Reply): Reply {
  const reason = refusal.type === 'error' ? refusal.text.replace(/^ERR /, '') : '';
  return errorReply(`EXECABORT Transaction discarded because of: ${reason}`);
}
