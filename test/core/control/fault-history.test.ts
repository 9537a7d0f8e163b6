import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  type ClusterView,
  type DiskIntent,
  disksWith,
  FaultHistory,
  faultyLinksAfter,
  type LinkIntent,
} from '../../../src/core/control/index.js';
import { nodeId } from '../../../src/core/raft/index.js';
import { clusterView } from './fixtures.js';

/** A cluster that only has faults, which it can take back. */
class FaultBoard {
  view: ClusterView = clusterView();
  readonly #history = new FaultHistory();

  /** Makes a fault of links; returns a function that takes it back. */
  link(intent: LinkIntent): () => void {
    return this.#make(intent, { ...this.view, links: faultyLinksAfter(this.view, intent) });
  }

  /** Makes the disk of n1 slow; returns a function that takes that back. */
  slowDisk(delayMs: number): () => void {
    const intent = { type: 'disk', target: 'n1', fault: { type: 'slow', delayMs } } as const;
    return this.#make(intent, this.#withDisk(intent));
  }

  #make(intent: LinkIntent | DiskIntent, after: ClusterView): () => void {
    const fault = this.#history.add(intent, this.view, [nodeId('n1')]);
    assert.ok(fault);
    this.view = after;
    return () => {
      const undo = this.#history.take(fault, this.view);
      if (undo?.type === 'links') this.view = { ...this.view, links: undo.links };
      for (const each of undo?.type === 'intents' ? undo.intents : []) {
        if (each.type === 'disk') this.view = this.#withDisk(each);
      }
    };
  }

  #withDisk({ target, fault }: DiskIntent): ClusterView {
    const disks = disksWith(this.view.faults.disks, nodeId(target), fault);
    return { ...this.view, faults: { ...this.view.faults, disks } };
  }

  /** The cut links, as `12 21` for both directions between n1 and n2. */
  get cuts(): string {
    const cut = this.view.links.filter((link) => link.cut);
    return cut.map(({ from, to }) => `${from}${to}`.replaceAll('n', '')).join(' ');
  }
}

test('of two faults that overlap, the one that stays keeps all that it has set', () => {
  const board = new FaultBoard();
  const connectFirst = board.link({ type: 'isolate', target: 'n1' });
  const connectSecond = board.link({ type: 'isolate', target: 'n2' });
  connectFirst();
  assert.equal(board.cuts, '12 21 23 32');
  connectSecond();
  assert.deepEqual(board.view.links, []);
});

test('nothing is left of faults that end in the order in which they began', () => {
  const board = new FaultBoard();
  const ends = [
    board.link({ type: 'isolate', target: 'n1' }),
    board.link({ type: 'partition', groups: [['n1', 'n2'], ['n3']] }),
    board.link({ type: 'cut', from: 'n1', to: 'n2', oneWay: true }),
    board.slowDisk(1),
    board.slowDisk(2),
  ];
  for (const end of ends) end();
  assert.deepEqual(board.view.links, []);
  assert.deepEqual(board.view.faults.disks, []);
});

test('a cut that ends leaves the link as slow as somebody has made it since', () => {
  const board = new FaultBoard();
  const between = { from: 'n1', to: 'n2', oneWay: true };
  const slow = { drop: 0, delayMs: 100, jitterMs: 20 };
  const mend = board.link({ type: 'cut', ...between });
  board.link({ type: 'link', ...between, ...slow });
  mend();
  assert.deepEqual(board.view.links, [{ from: 'n1', to: 'n2', cut: false, ...slow }]);
});
