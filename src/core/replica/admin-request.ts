/** Admin commands as requests, and their answers. For the commands of clients see request.ts. */

import type { AdminCommand, AdminOutcome } from '../raft/index.js';

/** A pending admin command. Its AdminAnswer refers back to this object. */
export interface AdminRequest {
  readonly command: AdminCommand;
}

export interface AdminAnswer {
  readonly request: AdminRequest;
  readonly outcome: AdminOutcome;
}
