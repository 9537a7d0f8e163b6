/**
 * Hides the differences between Linux, macOS and Windows.
 *
 * Only the code in `src/node/platform` checks which operating system it runs on.
 */

export { loadCachedModule } from './cached-module.ts';
export { claimFolder, type Lock } from './claim-folder.ts';
export { deleteFolderIfEmpty, isClutter, listContent } from './clutter.ts';
export { deleteAtExit, keepAtExit } from './delete-at-exit.ts';
export { readDescriptorsMax } from './descriptor-limit.ts';
export { folderForBrowser, usesXdgOpen } from './desktop.ts';
export { exitNow } from './exit-now.ts';
export { locksByOpening } from './file-locks.ts';
export { orUnreadable, readPart } from './file-part.ts';
export {
  createOnlyPrivateFiles,
  isOpenToOthers,
  makePrivate,
  privateMode,
} from './file-privacy.ts';
export { isFlushing, skipFlushes, syncFile, syncFolder, syncFolderInPool } from './flush.ts';
export { createFolder } from './folders.ts';
export {
  deleteFile,
  deleteFileSync,
  deleteFolder,
  renamePath,
  renamePathSync,
  retryWhileHeld,
} from './held-files.ts';
export { isOpenInProcess } from './is-open-in-process.ts';
export { listen, startListening, whyPortIsTaken } from './listen.ts';
export { connectLocally, fitsSocket, listenLocally } from './local-socket.ts';
export { canConnectAt, connectAt } from './long-socket-path.ts';
export { nativeBuildAdvice, nativePathLengthMax, nativeTarget } from './native-code.ts';
export { packageFile } from './package-file.ts';
export { packageVersion } from './package-version.ts';
export { ownProcess, stateOfProcess } from './process-name.ts';
export { type ProgramTree, startProgramTree } from './program-tree.ts';
export { relay } from './relay.ts';
export { afterNextPoll, RelayQueue } from './relay-queue.ts';
export { isSameFile } from './same-file.ts';
export { endingSignals, reloadSignal } from './signals.ts';
export { SleepMeter } from './sleep-meter.ts';
export { checkPathNames, isDevice, writeToDevice } from './special-paths.ts';
export { onSuspension, suspendProgram } from './suspension.ts';
export {
  codeOrMessageOf,
  isDenied,
  isDescriptorShortage,
  isDiskFull,
  isMissing,
  orUnwritable,
  pathExists,
  unwritableError,
} from './system-errors.ts';
export {
  type FileKind,
  fileError,
  openUserFile,
  readTextFile,
  readToEnd,
  readUserFile,
  textOfFile,
  typedFileBytesMax,
  unreadableError,
} from './text-file.ts';
export {
  isFromNpx,
  isOnPath,
  npmProgramName,
  redisInstallAdvice,
  runsRedis,
  shellWord,
} from './typed-commands.ts';
export { expandHome, homeOfUser, userPath } from './user-path.ts';
export { writeWhole } from './write-whole.ts';
