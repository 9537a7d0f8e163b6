import assert from 'node:assert/strict';
import { test } from 'node:test';
import { RemoteView } from '../../../src/engines/cluster/socket/remote-view.js';
import { sharedNowMs } from '../../../src/engines/cluster/watch/board.js';
import { healthy } from '../../screens/tui/fixtures.js';

test("RemoteView.nowMs follows the cluster's clock, even if it is an hour behind the local one", () => {
  const hourMs = 3_600_000;
  const clusterNowMs = sharedNowMs() - hourMs;
  const remote = new RemoteView({ view: healthy(), nowMs: clusterNowMs });
  const laterMs = remote.nowMs() - clusterNowMs;
  assert.ok(laterMs >= 0 && laterMs < hourMs);
});
