/** Gives a folder to one owner at a time: a node's data folder, or that of a cluster. */

export { claimFolder, type Lock } from './claim-folder.js';
export { isOpenInProcess } from './is-open-in-process.js';
