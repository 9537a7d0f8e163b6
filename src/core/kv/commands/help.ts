/** Builds the reply to the HELP subcommand of a state machine command. */

import { arrayReply, type Reply } from '../../base/index.js';

export function helpReply(lines: readonly string[]): Reply {
  return arrayReply(lines.map((text): Reply => ({ type: 'simple', text })));
}
