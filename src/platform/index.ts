/** All that differs between Linux, macOS and Windows. */

export { claimFolder, type Lock } from './claim-folder.js';
export { locksByOpening } from './file-locks.js';
export { createFolder, syncFolder } from './folders.js';
export { isOpenInProcess } from './is-open-in-process.js';
