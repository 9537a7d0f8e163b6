/**
 * The activity of clients and peers that a node's observers can log: connections and commands. What
 * happens in Raft is a NodeEvent instead.
 */

import type { ByteString } from '../../core/base/index.ts';
import { findCommand, firstKeyOf } from '../../core/kv/index.ts';
import type { NodeId } from '../../core/raft/index.ts';
import type { RawRequest } from '../resp/index.ts';
import { findServerCommand } from './commands/server-commands.ts';

export type NodeActivity =
  | { readonly type: 'clientConnected'; readonly client: number; readonly from: string }
  | { readonly type: 'clientDisconnected'; readonly client: number }
  | CommandActivity
  | { readonly type: 'peerConnected' | 'peerLost'; readonly peer: NodeId };

/**
 * A command received from a client. `name` is null for an unknown command, as it could be anything, even a password.
 */
interface CommandActivity {
  readonly type: 'command';
  readonly client: number;
  readonly name: string | null;
  readonly key: ByteString | null;
}

export interface NodeObserver {
  /** True when the observer wants commands too, of which there may be very many. */
  readonly wantsCommands: boolean;
  observe(activity: NodeActivity): void;
}

/** Returns a command's name and first key, but none of its values. */
export function toCommandActivity(
  client: number,
  [word = '', ...args]: RawRequest,
): CommandActivity {
  const spec = findCommand(word);
  const name = spec?.name ?? findServerCommand(word)?.name ?? null;
  return { type: 'command', client, name, key: firstKeyOf(spec, args) };
}
