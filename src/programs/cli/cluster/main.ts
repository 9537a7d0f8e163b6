/** Runs the program `leto-cluster`, and turns an error into a line on stderr and an exit code. */

import { CommanderError } from 'commander';
import { LetoError } from '../../../core/base/index.ts';
import { defaultClusterName } from '../../../core/control/index.ts';
import { exitCodeOf, exitCodes } from '../shell/exit-codes.ts';
import { ignoreLostErrors, onOutputLost, printError } from '../shell/output.ts';
import { checkNpmStart } from './npm-start.ts';
import { adviceOnOtherClusters } from './other-clusters.ts';
import { helpOnOwnCommand, reportOwnError } from './own-command.ts';
import { buildProgram } from './program.ts';
import { notifyParentOfFailure } from './up/up.ts';

/** Runs `leto-cluster` with `process.argv`. Sets the exit code and lets the process exit naturally. */
export async function main(argv: readonly string[]): Promise<void> {
  ignoreLostErrors();
  onOutputLost((loss) => process.exit(loss === 'diskFull' ? exitCodes.failed : exitCodes.done));
  try {
    process.exitCode = exitCodes.done;
    const program = buildProgram(argv).addHelpText('afterAll', helpOnOwnCommand);
    const warning = checkNpmStart(program, argv.slice(2), { ...process.env });
    if (warning !== null) printError(warning);
    await program.parseAsync(argv);
  } catch (error) {
    if (error instanceof CommanderError) {
      process.exitCode = error.exitCode === 0 ? exitCodes.done : exitCodes.usage;
      return;
    }
    notifyParentOfFailure(error);
    reportOwnError(await withOtherClusters(error, argv.slice(2)));
    process.exitCode = exitCodeOf(error);
  } finally {
    if (process.connected) process.disconnect?.();
  }
}

async function withOtherClusters(error: unknown, words: readonly string[]): Promise<unknown> {
  if (!(error instanceof LetoError) || error.code !== 'LETO_NO_SUCH_CLUSTER') return error;
  const advice = await adviceOnOtherClusters(words);
  if (advice === null) return error;
  return new LetoError(error.code, `no cluster named ${defaultClusterName} is running; ${advice}`);
}
