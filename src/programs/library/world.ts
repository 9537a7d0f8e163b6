/**
 * `leto-cluster/world`: a whole cluster in simulated time, for tests and web pages. It runs the production code
 * on simulated links, disks and clocks. A simulated minute takes less than a second, and the same seed gives the
 * same run on every machine.
 *
 * @module leto-cluster/world
 * @example
 * import { createWorld } from 'leto-cluster/world';
 *
 * const world = createWorld({ nodes: 3, seed: 7 });
 * world.advance(1000);
 * world.act({ type: 'kill', target: 'leader' });
 * world.advance(2000);
 * const write = world.request('leader', 'SET lamp on');
 * world.advance(100);
 * write.reply; // { type: 'simple', text: 'OK' }
 */

export type { Reply } from '../../core/base/index.ts';
export { ErrorCode, LetoError } from '../../core/base/index.ts';
export type {
  Act,
  AnswerTo,
  ArmedFaults,
  ClusterEvent,
  ClusterView,
  DiskFault,
  EntryHistory,
  EntryLifecycle,
  FaultyLink,
  HeldEvent,
  Intent,
  KeysAnswer,
  LinesAnswer,
  LinkRate,
  LogAnswer,
  LogEntryView,
  MessageNote,
  NodeId,
  NodeReport,
  NodeView,
  PeerReport,
  Question,
  Telemetry,
} from '../../core/control/index.ts';
export { foldTelemetry, isReady, leaderOf } from '../../core/control/index.ts';
export type { SessionSerial } from '../../core/kv/index.ts';
export {
  createWorld,
  type MessageInFlight,
  type RequestOptions,
  replayWorld,
  type World,
  type WorldAct,
  type WorldOptions,
  type WorldRecipe,
  type WorldRequest,
} from '../../engines/world/index.ts';
