/** The keys panel, used in lessons: the most recently written keys on each node, with their values. */

import type { NodeView } from '../../../core/control/index.ts';
import type { Scene } from '../scene.ts';
import type { Line } from '../terminal/paint.ts';
import { oneLine, quiet, strong } from '../text/format.ts';
import type { Frame } from '../text/frame.ts';
import { rowStart, rowsTitle, visibleNodeRows } from './node-rows.ts';
import type { Panel } from './panel.ts';

export const keysPanel: Panel = { draw };

function draw(scene: Scene, _columns: number, rows: number): Frame {
  const lines = scene.view.nodes.map((node) => [
    ...rowStart(scene, node),
    quiet('  '),
    ...pairSpans(node),
  ]);
  return { title: rowsTitle(scene, 'Keys'), lines: visibleNodeRows(scene, lines, rows) };
}

/** Renders a node's key-value pairs, sorted by key so that they line up across nodes. */
export function pairSpans({ state, store }: NodeView): Line {
  if (!store) return [quiet(state === 'dead' ? 'its memory is gone' : '')];
  if (store.count === 0) return [quiet('no keys')];
  const pairs = store.pairs.toSorted((a, b) => (a.key < b.key ? -1 : 1));
  const more = store.count - pairs.length;
  return [
    ...pairs.flatMap(
      ({ key, value }, at): Line => [
        { text: `${at > 0 ? '  ' : ''}${oneLine(key)} = ` },
        strong(oneLine(value)),
      ],
    ),
    quiet(more > 0 ? `  and ${more} more` : ''),
  ];
}
