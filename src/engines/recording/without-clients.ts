/** Strips client commands, replies and keys from the telemetry to record, because recordings get shared. */

import type { NodeView } from '../../core/control/index.ts';
import type { RecordingSource } from './recorder.ts';

export function withoutClients(source: RecordingSource): RecordingSource {
  return {
    nowMs: () => source.nowMs(),
    view: () => ({ ...source.view(), nodes: source.view().nodes.map(withoutClientSide) }),
    watch: (listener) =>
      source.watch((telemetry) => {
        if (telemetry.type !== 'node') return listener(telemetry);
        const change = withoutClientSide(telemetry.change);
        if (Object.keys(change).length > 0) listener({ ...telemetry, change });
      }),
  };
}

function withoutClientSide<T extends Partial<NodeView>>({
  requests: _requests,
  store: _store,
  lastCommands: _lastCommands,
  ...rest
}: T) {
  return rest;
}
