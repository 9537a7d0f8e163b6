/**
 * The entry with which the library's `reset()` forgets all client sessions. It is not in the table of commands, so no
 * client or script can send it.
 */

import { okReply } from '../../base/index.ts';
import { basesOf, type CommandSpec } from '../command-spec/command.ts';

export const forgetSessionsCommand: CommandSpec = {
  ...basesOf('server').removal,
  name: 'forget_sessions',
  arity: 1,
  keys: null,
  summary: 'Forgets all client sessions, also the expired ones.',
  cost: { elements: null },
  // Commands cannot reach the sessions, so the state machine does the work.
  run: () => okReply,
};
