/** Looks inside the wrapper that runs a script as an ACL user. */

import { assertPresent } from '../../../core/base/index.ts';
import { type Command, findCommand } from '../../../core/kv/index.ts';

/** Returns the script call inside the wrapper. Any other command stays as it is. */
export function unwrapped(command: Command): Command {
  if (!command.spec.internalTo || !command.spec.runsScript?.(command.args)) return command;
  const [, name = '', ...args] = command.args;
  return { spec: assertPresent(findCommand(name), 'a wrapper runs an unknown command'), args };
}
