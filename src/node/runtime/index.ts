/** The public interface of src/node/runtime: running a node in this process, and inspecting its data on disk. */

export type { NodeActivity, NodeObserver } from '../server/index.ts';
export { loadHttp } from '../server/index.ts';
export {
  type BackupHeader,
  type BackupWriter,
  deleteUnusedData,
  holdsNodeData,
  loadLevelDb,
  whileUnused,
} from '../storage/index.ts';
export { probePort, toTlsDialOptions } from '../transport/index.ts';
export { type BackupContent, backupFolder, restoreBackup, writeBackup } from './backup.ts';
export { untilConversionIsSafe } from './before-conversion.ts';
export { clusterIdIn, describeData, nodeIdIn, storeIdIn } from './data-report.ts';
export { untilAllAreBlank } from './first-start.ts';
export {
  type FounderState,
  listenForOldPeers,
  readFounderState,
  writeFounderState,
} from './founder.ts';
export { FrozenState } from './frozen-state.ts';
export { loginIn, recordLoginIn } from './kept-login.ts';
export { type Node, startNode } from './node.ts';
export { realNowMs } from './real-time.ts';
export { activityText } from './telemetry/log-text.ts';
