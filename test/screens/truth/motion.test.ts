/** Checks that what moves in the page's picture goes from its sender to its receiver. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import type { Element } from 'happy-dom';
import { askedWith, nodeWith, requestOf, viewOf } from '../picture/made-up.ts';
import { change } from '../tui/fixtures.ts';
import { cutLink, noteOf } from '../tui/panel-fixtures.ts';
import { type User, withLivePage } from './live-page.ts';
import { all, dataOf, styleOf, textOf } from './reading.ts';

const clusterWith = (log: string, matchIndex: number) =>
  viewOf([
    nodeWith(1, log, {
      role: 'leader',
      peers: [{ id: 'n2', nextIndex: matchIndex + 1, matchIndex }],
    }),
    nodeWith(2, log),
    nodeWith(3, '2|'),
  ]);
const cluster = clusterWith('2|', 1);

/** Returns a function that lists the journeys on the stage that have begun since its last call. */
function watchJourneys(t: TestContext, user: User): () => string[] {
  const journeys: string[] = [];
  const nodeAt = (frame: { translate?: string } | undefined) => {
    const [x = 0, y = 0] = String(frame?.translate).split(' ').map(Number.parseFloat);
    const node = all(user.tab.body, '.node').find((one) => {
      const radius = styleOf(one, 'width') / 2;
      return (
        Math.abs(
          Math.hypot(styleOf(one, 'left') + radius - x, styleOf(one, 'top') + radius - y) -
            radius -
            3,
        ) < 2
      );
    });
    return dataOf(node, 'node') ?? 'elsewhere';
  };
  function animate(this: Element, frames: { translate?: string }[], { duration = 0, delay = 0 }) {
    if (this.matches('.stage > .traveller, .travelling'))
      journeys.push(
        `${textOf(this, '.spoken') ?? textOf(this)}: ${nodeAt(frames[0])} to ${nodeAt(frames.at(-1))}, ${delay + duration} ms`,
      );
    return { cancel() {} };
  }
  t.mock.method(
    user.tab.window.Element.prototype as unknown as { animate: typeof animate },
    'animate',
    animate,
  );
  return () => journeys.splice(0);
}

test('a write travels from the client to the leader, on to a follower and back, and its entry appears in the logs on the way', (t) =>
  withLivePage(
    cluster,
    async (user, server) => {
      const journeys = watchJourneys(t, user);
      await server.show(
        change(clusterWith('22|', 2), 'n1', askedWith(requestOf(1, 'SET x 8', 'done', 'OK'))),
      );
      const cells = [];
      for (let frame = 0; frame < 6; frame += 1) {
        await user.wait(600);
        cells.push(user.attributes('.logs .traveller .log-cell', 'data-state').join());
      }
      assert.deepEqual(journeys().sort(), [
        'AppendEntries from n1 to n2: n1 to n2, 500 ms',
        'AppendEntries from n1 to n2: n1 to n2, 600 ms',
        'AppendEntries reply from n2 to n1: n2 to n1, 500 ms',
        'OK: n1 to elsewhere, 500 ms',
        'SET x 8: elsewhere to n1, 450 ms',
      ]);
      assert.deepEqual(cells, ['uncommitted,uncommitted', '', 'uncommitted', '', '', '']);
    },
    { moves: true },
  ));

test('a lost message ends in a cross short of its receiver, and goes once its link is healed or its sender is dead', (t) =>
  withLivePage(
    cluster,
    async (user, server) => {
      const journeys = watchJourneys(t, user);
      const notes = [
        noteOf('n1', 'n2', 'AppendEntries', 'heartbeat'),
        noteOf('n1', 'n3', 'AppendEntries', 'heartbeat', true),
      ];
      const counts = () =>
        ['.travelling', '.travelling [data-kind=lost]'].map((one) => user.texts(one).length);
      await server.show({ ...cluster, notes, links: [cutLink('n1', 'n3')] });
      assert.deepEqual(journeys().sort(), [
        'AppendEntries from n1 to n2: n1 to n2, 550 ms',
        'AppendEntries from n1 to n3: n1 to elsewhere, 550 ms',
      ]);
      assert.deepEqual(counts(), [2, 1]);
      await server.show(cluster);
      assert.deepEqual(counts(), [1, 0]);
      await server.show(change(cluster, 'n1', { state: 'dead' }));
      assert.deepEqual(counts(), [0, 0]);
      // Each follower has 260 of its 400 ms left.
      assert.deepEqual(user.attributes('.timer', 'stroke-dashoffset'), ['0.35', '0.35']);
    },
    { moves: true },
  ));
