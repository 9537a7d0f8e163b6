import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  type LabCommand,
  type LabNodeClass,
  type LabStep,
  LabWatcher,
  labSupport,
  PaperRaft,
  raftWithout,
  withWrongValues,
} from '../../../src/lab/harness/index.ts';
import { requestsOf } from '../../../src/screens/web/page/motion/requests.ts';
import { shownKeys } from '../../../src/screens/web/page/stage/shown-keys.ts';
import { electWith, runSteps, sendAppend, setAt, timeoutAt } from './short-steps.ts';

function viewAfter(steps: readonly LabStep[], NodeClass: LabNodeClass) {
  const { records } = runSteps(steps, NodeClass);
  const watcher = new LabWatcher('lab', labSupport.failure);
  for (const record of records) watcher.see(record);
  const nodes = withWrongValues(watcher.view.nodes, records);
  return { ...watcher.view, nodes, indexes: nodes.map(({ wrong }) => wrong?.indexes) };
}

/**
 * After these steps, n1 still believes it is the leader, and its entry at index 1 differs from the
 * one that n2 has committed.
 */
const deposed = [
  ...electWith('n1', 'n2'),
  setAt('n1', '1'),
  ...electWith('n2', 'n3'),
  setAt('n2', '2'),
  sendAppend('n2', 'n3'),
];

test("the lab's UI marks an entry as wrong only on the node that applied an entry other than the committed one", () => {
  const steps = [
    ...deposed,
    ...electWith('n3', 'n2'),
    ...electWith('n2', 'n3'),
    sendAppend('n2', 'n1'),
  ];
  const view = viewAfter(steps, raftWithout['consistency-check']);
  assert.deepEqual(view.indexes, [[1], [], []]);
  assert.deepEqual(
    view.nodes.map((node) => shownKeys(view, node, 1)?.keys[0]?.isStale),
    [true, false, true],
  );
});

test("the lab's UI flags a new leader that lacks a committed entry, but not a deposed leader that lacks it", () => {
  assert.deepEqual(viewAfter(deposed, PaperRaft).indexes, [[], [], []]);
  const steps: LabStep[] = [
    ...deposed,
    { type: 'restart', node: 'n1' },
    timeoutAt('n1'),
    ...electWith('n1', 'n3'),
  ];
  assert.deepEqual(viewAfter(steps, raftWithout['vote-restriction']).indexes, [[1], [], []]);
});

test('the lab marks a stale read as wrong and leaves correct reads unmarked', () => {
  const ReadsLocally = class extends PaperRaft {
    override onClientRequest(command: LabCommand): void {
      const value = this.store.get(command.key) ?? null;
      if (command.op === 'set') super.onClientRequest(command);
      else this.send(command.client, { type: 'ClientReply', ok: true, value });
    }
  };
  const reads = ['n2', 'n1', 'n2'].map((node): LabStep => ({ type: 'get', node, key: 'x' }));
  const wrong = requestsOf(viewAfter([...deposed, ...reads], ReadsLocally)).filter(
    ({ isWrong }) => isWrong,
  );
  assert.deepEqual(
    wrong.map(({ node, reply }) => [node, reply]),
    [['n1', '(nil)']],
  );
});
