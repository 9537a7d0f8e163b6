import assert from 'node:assert/strict';
import { test } from 'node:test';
import { RemoteView } from '../../../src/engines/cluster/socket/remote-view.ts';
import { sharedNowMs } from '../../../src/engines/cluster/watch/board.ts';
import { healthy } from '../../screens/tui/fixtures.ts';

test("a client's view of a remote cluster tells time by the cluster's clock, even if that is an hour behind the local clock", () => {
  const hourMs = 3_600_000;
  const clusterNowMs = sharedNowMs() - hourMs;
  const remote = new RemoteView({ view: healthy(), nowMs: clusterNowMs });
  const laterMs = remote.nowMs() - clusterNowMs;
  assert.ok(laterMs >= 0 && laterMs < hourMs);
});
