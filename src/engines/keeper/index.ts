/** Entry point of the child process that runs Redis. Its argument is the data folder, and commands arrive over IPC. */

import { toErrorData } from '../../core/base/index.ts';
import type { FromKeeper, ToKeeper } from '../../core/control/index.ts';
import { createOnlyPrivateFiles } from '../../node/platform/index.ts';
import { Keeper } from './keeper.ts';

/** Sends a message to the parent process. The empty callback swallows the error if the IPC channel has closed. */
const post = (message: FromKeeper) => process.send?.(message, undefined, undefined, () => {});
createOnlyPrivateFiles();
process.chdir(process.argv[2] ?? '.');
const keeper = new Keeper(post);

process.on('message', ({ number, order }: ToKeeper) => {
  keeper.carryOut(order).then(
    (keys) => post({ type: 'done', number, ...(keys && { keys }) }),
    (error) => post({ type: 'done', number, error: toErrorData(error) }),
  );
});
