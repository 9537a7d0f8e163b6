import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  type ClusterView,
  faultyLinksWith,
  foldTelemetry,
  type Intent,
  type IntentPlan,
  Planner,
  publishDisk,
  publishLinks,
  publishRemoval,
  type Telemetry,
} from '../../../src/core/control/index.ts';
import { nodeId } from '../../../src/core/raft/index.ts';
import { clusterView } from './fixtures.ts';

/** A fake cluster that only tracks injected faults and can undo them. */
class FaultBoard {
  view: ClusterView = clusterView();
  readonly planner = new Planner(this);

  nowMs() {
    return 0;
  }

  record() {}

  publish(change: Telemetry) {
    this.view = foldTelemetry(this.view, change);
  }

  /** Injects a fault, and returns a function that undoes it. */
  make(intent: Intent): () => void {
    const { fault } = this.#execute(this.planner.plan(intent));
    assert.ok(fault);
    return () => {
      const plan = this.planner.planUndo(fault);
      if (plan) this.#execute(plan);
    };
  }

  slowDisk(delayMs: number): () => void {
    return this.make({ type: 'disk', target: 'n1', fault: { type: 'slow', delayMs } });
  }

  #execute(plan: IntentPlan) {
    for (const order of plan.orders) {
      if (order.type === 'links') publishLinks(this, faultyLinksWith(this.view, order.settings));
      if (order.type === 'disk') publishDisk(this, order);
    }
    return this.planner.complete(plan);
  }

  /** The cut links, as `12 21` for both directions between n1 and n2. */
  get cuts(): string {
    const cut = this.view.links.filter((link) => link.cut);
    return cut.map(({ from, to }) => `${from}${to}`.replaceAll('n', '')).join(' ');
  }
}

test('when two nodes are isolated, reconnecting one leaves the other isolated', () => {
  const board = new FaultBoard();
  const connectFirst = board.make({ type: 'isolate', target: 'n1' });
  const connectSecond = board.make({ type: 'isolate', target: 'n2' });
  connectFirst();
  assert.equal(board.cuts, '12 21 23 32');
  connectSecond();
  assert.deepEqual(board.view.links, []);
});

test('overlapping network and disk faults are all cleared when they are undone in the order of injection', () => {
  const board = new FaultBoard();
  const ends = [
    board.make({ type: 'isolate', target: 'n1' }),
    board.make({ type: 'partition', groups: [['n1', 'n2'], ['n3']] }),
    board.make({ type: 'cut', from: 'n1', to: 'n2', oneWay: true }),
    board.slowDisk(1),
    board.slowDisk(2),
  ];
  for (const end of ends) end();
  assert.deepEqual(board.view.links, []);
  assert.deepEqual(board.view.faults.disks, []);
});

test('a network link that was cut and then delayed keeps its delay when the cut is undone', () => {
  const board = new FaultBoard();
  const between = { from: 'n1', to: 'n2', oneWay: true };
  const slow = { drop: 0, delayMs: 100, jitterMs: 20 };
  const mend = board.make({ type: 'cut', ...between });
  board.make({ type: 'link', ...between, ...slow });
  mend();
  assert.deepEqual(board.view.links, [{ from: 'n1', to: 'n2', cut: false, ...slow }]);
});

test('undo skips the faults of a node that has been removed', () => {
  const board = new FaultBoard();
  board.make({ type: 'cut', from: 'n2', to: 'n3', oneWay: false });
  board.make({ type: 'isolate', target: 'n1' });
  board.slowDisk(1);
  publishRemoval(board, nodeId('n1'));
  assert.equal(board.planner.plan({ type: 'undo' }).verb, 'undo cut n2 n3');
});
