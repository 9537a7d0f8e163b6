/** The keys panel, used in lessons: the most recently written keys on each node, with their values. */

import type { ReactNode } from 'react';
import type { NodeView } from '../../../core/control/index.js';
import { type Scene, selectedAt } from '../scene.js';
import type { Line } from '../terminal/paint.js';
import { cutLine, headLine, nodeGlyph, oneLine } from '../text/format.js';
import { Lines } from '../text/lines.js';
import type { Panel, PanelProps } from './panel.js';
import { visibleNodeRows } from './visible-items.js';

export const keysPanel: Panel = {
  name: 'keys',
  title: 'keys',
  priority: 2,
  heights: ({ view }) => [1 + view.nodes.length],
  Show: KeysPanel,
  lines: keyLines,
};

function KeysPanel({ scene, columns, rows }: PanelProps): ReactNode {
  return <Lines lines={keyLines(scene, columns, rows)} columns={columns} rows={rows} />;
}

function keyLines(scene: Scene, columns: number, rows: number): Line[] {
  const selected = selectedAt(scene);
  const body = scene.view.nodes.map((node, at): Line => {
    const label = `${at === selected ? '>' : ' '} ${node.id} ${nodeGlyph(node)}`;
    return cutLine([{ text: label, isHighlighted: at === selected }, ...pairSpans(node)], columns);
  });
  return [headLine('   keys', columns), ...visibleNodeRows(body, selected, rows - 1)];
}

/** Renders a node's key-value pairs, sorted by key so that they line up across nodes. */
function pairSpans({ state, store }: NodeView): Line {
  if (!store) return [{ text: state === 'dead' ? '  its memory is gone' : '', tone: 'quiet' }];
  if (store.count === 0) return [{ text: '  no keys', tone: 'quiet' }];
  const pairs = store.pairs.toSorted((a, b) => (a.key < b.key ? -1 : 1));
  const more = store.count - pairs.length;
  return [
    ...pairs.flatMap(
      ({ key, value }): Line => [
        { text: `  ${oneLine(key)} = ` },
        { text: oneLine(value), tone: 'strong' },
      ],
    ),
    { text: more > 0 ? `  and ${more} more` : '', tone: 'quiet' },
  ];
}
