/** Recordings for tests: single lines, whole files and opened recordings. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TestContext } from 'node:test';
import {
  type ClusterEvent,
  type ClusterView,
  nodeId,
  type Telemetry,
} from '../../../src/core/control/index.ts';
import type { LogIndex } from '../../../src/core/raft/index.ts';
import {
  type RecordingLine,
  recordingFormat,
  recordingVersion,
} from '../../../src/engines/recording/format.ts';
import type { Recording } from '../../../src/engines/recording/index.ts';
import { openRecording } from '../../../src/programs/cli/cluster/show/open-recording.ts';
import { exampleClusterEvent } from '../../core/control/example-events.ts';
import { clusterView, report } from '../../core/control/fixtures.ts';
import { endWithTest, temporaryFolder } from '../../helpers/resources.ts';

export const startedAt = '2026-01-02T03:04:05.000Z';
const startedAtMs = Date.parse(startedAt);

export const head = {
  format: recordingFormat,
  version: recordingVersion,
  cluster: 'default',
  startedAt,
};

/** Creates a folder that is removed after the test. */
export function folderFor(context: TestContext): string {
  return temporaryFolder(context, 'recording');
}

/** Writes `text` to a temporary file and returns its path. */
export function fileWith(context: TestContext, text: string): string {
  const path = join(folderFor(context), 'run.jsonl');
  writeFileSync(path, text);
  return path;
}

export function textOf(lines: readonly RecordingLine[]): string {
  return [head, ...lines].map((line) => `${JSON.stringify(line)}\n`).join('');
}

/** Opens a recording of `lines` and closes it after the test. */
export function recordingOf(context: TestContext, lines: readonly RecordingLine[]): Recording {
  const recording = openRecording(fileWith(context, textOf(lines)));
  endWithTest(context, recording);
  return recording;
}

export function eventAt(
  t: number,
  node: string | null,
  event: ClusterEvent['event'],
  details: object = {},
): ClusterEvent {
  return exampleClusterEvent(startedAtMs + t, node, event, details);
}

export function eventLine(
  t: number,
  node: string | null,
  event: ClusterEvent['event'],
): RecordingLine {
  return { t, telemetry: { type: 'event', event: eventAt(t, node, event) } };
}

/** Returns a follower's status report with the given commitIndex. */
export function commitOf(node: string, index: number): Telemetry {
  const change = { report: report({ commitIndex: index as LogIndex }) };
  return { type: 'node', id: nodeId(node), change };
}

/** Returns the cluster state with which test recordings begin: n1 to n3 have started, and n1 is the leader. */
export function firstView(): ClusterView {
  const events = ['n1', 'n2', 'n3'].map((node, at) => eventAt(at, node, 'started'));
  return { ...clusterView(), events };
}
