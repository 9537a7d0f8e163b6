/** HELP of the commands that have subcommands and go through the state machine. */

import { arrayReply, type Reply } from '../../base/index.js';

export function helpReply(lines: readonly string[]): Reply {
  return arrayReply(lines.map((text): Reply => ({ type: 'simple', text })));
}
