/** Names this program in the commands that it suggests. In a clone, it is usually not on the PATH. */

import { isOnPath, npmProgramName, shellWord } from '../../../node/platform/index.js';

/** Returns a shell command that starts this program from any folder. */
export function ownCommand(): string {
  const name = npmProgramName('leto-cluster');
  return isOnPath(name) ? name : `node ${shellWord(process.argv[1] ?? '')}`;
}
