/** The public interface of src/node/runtime: running a node in this process, and inspecting its data on disk. */

export type { NodeActivity, NodeObserver } from '../server/index.js';
export { loadHttp } from '../server/index.js';
export {
  type BackupHeader,
  type BackupWriter,
  deleteUnusedData,
  holdsNodeData,
  loadLevelDb,
  whileUnused,
} from '../storage/index.js';
export { probePort, toTlsDialOptions } from '../transport/index.js';
export { type BackupContent, backupFolder, restoreBackup, writeBackup } from './backup.js';
export { untilConversionIsSafe } from './before-conversion.js';
export { clusterIdIn, describeData, nodeIdIn } from './data-report.js';
export { untilAllAreBlank } from './first-start.js';
export { FrozenState } from './frozen-state.js';
export { type Node, startNode } from './node.js';
export { realNowMs } from './real-time.js';
export { activityText } from './telemetry/log-text.js';
