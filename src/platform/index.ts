/** All that differs between Linux, macOS and Windows. */

export { claimFolder, type Lock } from './claim-folder.js';
export { locksByOpening } from './file-locks.js';
export { createFolder, syncFolder } from './folders.js';
export { isOpenInProcess } from './is-open-in-process.js';
export { choosePath, expandHome, homeOfUser, type PathCare, userPath } from './user-path.js';
