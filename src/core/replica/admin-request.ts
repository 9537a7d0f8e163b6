/** Request and answer types for admin commands, such as adding a member. For client commands see request.ts. */

import type { AdminCommand, AdminOutcome } from '../raft/index.ts';

/** A pending admin command. Its AdminAnswer refers back to this object. */
export interface AdminRequest {
  readonly command: AdminCommand;
}

export interface AdminAnswer {
  readonly request: AdminRequest;
  readonly outcome: AdminOutcome;
}
