/** Defines each picture of the terminal UI. */

import type { Status } from '../../src/core/control/index.ts';
import type { Recorder, Scene } from './recorder.ts';

/** With the default timeouts, a failover is too fast for a viewer to follow. */
const slowElections = '--election-timeout 1200-2000';

export const scenes: readonly Scene[] = [
  {
    file: 'terminal.gif',
    columns: 80,
    rows: 24,
    command: `up ${slowElections}`,
    cluster: 'default',
    play: failover,
  },
  {
    file: 'terminal-partition.png',
    columns: 120,
    rows: 35,
    command: `up -n 5 ${slowElections}`,
    cluster: 'default',
    play: partition,
  },
  {
    file: 'terminal-lesson.png',
    columns: 80,
    rows: 24,
    command: 'lesson log-repair',
    cluster: 'lesson',
    play: differentLogs,
  },
];

/**
 * Runs writes until the logs and the timeline are filled, because a paused GIF shows only its first
 * frame.
 */
async function startWrites(recorder: Recorder): Promise<Status> {
  await recorder.until('a leader', ({ ready }) => ready);
  await recorder.hold(500);
  recorder.press('w');
  await recorder.hold(10_000);
  recorder.discard();
  return recorder.until('writes', ({ nodes }) =>
    nodes.every((node) => (node.commitIndex ?? 0) > 2),
  );
}

async function failover(recorder: Recorder): Promise<void> {
  const before = await startWrites(recorder);
  await recorder.hold(2500);
  recorder.press('L');
  await recorder.until('a new leader', ({ leader, term }) => leader !== null && term > before.term);
  await recorder.hold(3500);
  recorder.press('r');
  await recorder.until('the node to catch up', ({ ready, nodes, term }) => {
    return ready && nodes.every((node) => node.lastLogTerm === term);
  });
  await recorder.hold(3500);
}

async function partition(recorder: Recorder): Promise<void> {
  const { leader, term, nodes } = await startWrites(recorder);
  const follower = nodes.find(({ id }) => id !== leader)?.id;
  recorder.press(':', `partition ${leader},${follower}`, 'Enter');
  await recorder.until('the logs to differ', ({ nodes }) => {
    const old = nodes.find(({ id }) => id === leader);
    if (!old || old.lastLogIndex === old.commitIndex) return false;
    const nextIndex = (old.commitIndex ?? 0) + 1;
    return nodes.some(
      (node) => (node.lastLogTerm ?? 0) > term && (node.commitIndex ?? 0) > nextIndex,
    );
  });
  // The screen lags a little behind the status.
  await recorder.hold(400);
}

async function differentLogs(recorder: Recorder): Promise<void> {
  await recorder.untilShown('The question');
  await recorder.untilShown('Enter next');
  recorder.press('Enter');
  await recorder.untilShown('Different logs');
  await recorder.untilShown('Enter next');
  await recorder.hold(1000);
  recorder.press('Enter');
  await recorder.untilShown('Enter see what');
  await recorder.hold(400);
}
