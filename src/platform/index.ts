/** All that differs between Linux, macOS and Windows. */

export { claimFolder, type Lock } from './claim-folder.js';
export { isOpenInProcess } from './is-open-in-process.js';
