/** The keeper's process. The engine starts it in the cluster's data folder, and gives it orders. */

import { toErrorData } from '../../core/base/index.js';
import type { FromKeeper, ToKeeper } from '../../core/control/index.js';
import { Keeper } from './keeper.js';

/** The callback takes the error of a channel that has closed. */
const post = (message: FromKeeper) => process.send?.(message, undefined, undefined, () => {});
const keeper = new Keeper(post);

process.on('message', ({ number, order }: ToKeeper) => {
  keeper.carryOut(order).then(
    (keys) => post({ type: 'done', number, ...(keys && { keys }) }),
    (error) => post({ type: 'done', number, error: toErrorData(error) }),
  );
});
