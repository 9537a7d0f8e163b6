import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  type ClusterView,
  foldTelemetry,
  nodeId,
  type Telemetry,
} from '../../../src/core/control/index.ts';
import type { Term } from '../../../src/core/raft/index.ts';
import { withoutClients } from '../../../src/engines/recording/index.ts';
import {
  changesQueuedCharsMax,
  messagesQueuedCharsMax,
  Recorder,
  type RecordingSink,
} from '../../../src/engines/recording/recorder.ts';
import { openRecording } from '../../../src/programs/cli/cluster/show/open-recording.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { commitOf, fileWith, firstView, head, startedAt } from './fixtures.ts';

/** The cluster's clock when the recording begins. It deliberately differs from the wall clock. */
const clockMs = 7000;

/** A cluster whose telemetry the test supplies. */
class FakeSource {
  current: ClusterView = firstView();
  listener: ((telemetry: Telemetry) => void) | null = null;

  view(): ClusterView {
    return this.current;
  }

  nowMs(): number {
    return clockMs;
  }

  watch(listener: (telemetry: Telemetry) => void): () => void {
    this.listener = listener;
    return () => {
      this.listener = null;
    };
  }

  emit(telemetry: Telemetry): void {
    this.current = foldTelemetry(this.current, telemetry);
    this.listener?.(telemetry);
  }
}

/** A disk whose writes hang while it is slow. */
class SlowDisk implements RecordingSink {
  text = '';
  isClosed = false;
  error: Error | null = null;
  #release: (() => void) | null = null;
  #isSlow = false;

  slow(): void {
    this.#isSlow = true;
  }

  fast(): void {
    this.#isSlow = false;
    this.#release?.();
  }

  async write(text: string): Promise<void> {
    if (this.#isSlow) {
      await new Promise<void>((resolve) => {
        this.#release = resolve;
      });
    }
    if (this.error) throw this.error;
    this.text += text;
  }

  async close(): Promise<void> {
    this.isClosed = true;
  }

  lines(): Record<string, unknown>[] {
    return this.text
      .split('\n')
      .slice(0, -1)
      .map((line) => JSON.parse(line));
  }
}

function record() {
  const source = new FakeSource();
  const disk = new SlowDisk();
  const warnings: string[] = [];
  let nowMs = 500;
  const recorder = new Recorder(
    disk,
    (message) => warnings.push(message),
    () => nowMs,
  );
  recorder.begin(source, Date.parse(startedAt) + 300, Date.parse(startedAt));
  const pass = (ms: number) => {
    nowMs += ms;
  };
  return { source, disk, warnings, recorder, pass };
}

/** Returns a report of sent Raft messages that is about `chars` characters long, to fill the recorder's write queue. */
function largeTraffic(chars: number): Telemetry {
  const details = 'x'.repeat(chars);
  const [from, to] = [nodeId('n1'), nodeId('n2')];
  const note = {
    from,
    to,
    type: 'AppendEntries',
    term: 1 as Term,
    details,
    isLost: false,
  } as const;
  const sent = [{ to, count: 1 }];
  return { type: 'traffic', from, report: { notes: [note], sent, overMs: 1 } };
}

test("a recording contains a header, the cluster's initial state, and each later change with a relative timestamp", async () => {
  const { source, disk, recorder, pass } = record();
  const view = source.view();
  pass(20);
  source.emit(commitOf('n2', 10));
  pass(30);
  source.emit({ type: 'speed', speed: 0 });
  await recorder.close();
  assert.deepEqual(disk.lines(), [
    { ...head, clockMs: clockMs - 300 },
    { t: 300, view },
    { t: 320, telemetry: commitOf('n2', 10) },
    { t: 350, telemetry: { type: 'speed', speed: 0 } },
  ]);
  assert.ok(disk.isClosed);
  assert.equal(source.listener, null);
});

test("a recording preserves the cluster's clock even if it differs from the wall clock", async (context) => {
  const { disk, recorder } = record();
  await recorder.close();
  const recording = openRecording(fileWith(context, disk.text));
  endWithTest(context, recording);
  assert.equal(recording.clockMsAt(300), clockMs);
});

test('when the disk is slow, a recording omits Raft messages but keeps state changes, and counts what it omitted', async () => {
  const { source, disk, warnings, recorder } = record();
  disk.slow();
  source.emit(largeTraffic(messagesQueuedCharsMax));
  source.emit(largeTraffic(10));
  source.emit({ type: 'speed', speed: 0 });
  const closed = recorder.close();
  disk.fast();
  await closed;
  const kinds = disk.lines().map((line) => Object.keys(line).at(-1));
  assert.deepEqual(kinds, ['clockMs', 'view', 'telemetry', 'telemetry', 'missed']);
  assert.deepEqual(disk.lines().at(-1)?.missed, { messages: 1, changes: 0 });
  assert.equal(warnings.length, 1);
});

test("a recording ends with the cluster's full state if a slow disk made the recorder drop changes", async () => {
  const { source, disk, warnings, recorder } = record();
  disk.slow();
  source.emit(largeTraffic(messagesQueuedCharsMax));
  const error = 'x'.repeat(changesQueuedCharsMax);
  source.emit({ type: 'node', id: nodeId('n3'), change: { error } });
  for (let index = 10; index < 15; index += 1) source.emit(commitOf('n2', index));
  const closed = recorder.close();
  disk.fast();
  await closed;
  const [missed, last] = disk.lines().slice(-2);
  assert.deepEqual(missed?.missed, { messages: 0, changes: 5 });
  assert.deepEqual(last?.view, source.view());
  assert.equal(warnings.length, 1);
});

test('a disk error stops the recording with a warning, and throws nothing', async () => {
  const { source, disk, warnings, recorder } = record();
  disk.error = new Error('ENOSPC: no space left on device');
  source.emit(commitOf('n2', 10));
  await recorder.close();
  assert.equal(warnings.length, 1);
  assert.equal(recorder.hasFailed, true);
  assert.match(warnings[0] ?? '', /recording stopped: .*ENOSPC.*what was written so far is kept/);
  assert.equal(source.listener, null);
});

test('a running recording is written every 100 ms, including what arrived during a slow write', async (context) => {
  context.mock.timers.enable({ apis: ['setTimeout'] });
  const { source, disk, recorder } = record();
  const linesAfter = async (ms: number) => {
    context.mock.timers.tick(ms);
    await new Promise(setImmediate);
    return disk.lines().length;
  };
  assert.deepEqual([await linesAfter(99), await linesAfter(1)], [0, 2]);
  disk.slow();
  source.emit(commitOf('n2', 10));
  await linesAfter(100);
  for (const index of [11, 11]) source.emit(commitOf('n2', index));
  disk.fast();
  assert.deepEqual([await linesAfter(0), await linesAfter(100)], [3, 4]);
  await recorder.close();
});

test("a recording is given no client's commands, replies or keys", () => {
  const source = new FakeSource();
  const shared = withoutClients(source);
  const seen: Telemetry[] = [];
  shared.watch((telemetry) => seen.push(telemetry));
  const secrets = {
    requests: { notes: [], waitingCount: 1 },
    store: { pairs: [], count: 1 },
    lastCommands: ['SET a 1'],
  };
  const node = { type: 'node', id: nodeId('n1') } as const;
  source.emit({ ...node, change: secrets });
  source.emit({ ...node, change: { ...secrets, error: null } });
  source.emit({ type: 'speed', speed: 1 });
  assert.deepEqual(seen, [
    { ...node, change: { error: null } },
    { type: 'speed', speed: 1 },
  ]);
  assert.deepEqual([shared.view().nodes, shared.nowMs()], [firstView().nodes, clockMs]);
});
