/** The table of nodes, which takes the place of their cards where those do not fit. */

import type { NodeView } from '../../../core/control/index.ts';
import type { Scene } from '../scene.ts';
import type { Line, Span } from '../terminal/paint.ts';
import { lengthOf, portOf, quiet, spread } from '../text/format.ts';
import type { Frame } from '../text/frame.ts';
import { faultLine } from './node-faults.ts';
import { nodeWithRole, roleHeading, visibleNodeRows } from './node-rows.ts';
import { activityLine, indexesOf, isUrgent } from './node-summary.ts';
import type { Panel } from './panel.ts';

export const nodeTable: Panel = { draw };

const activityColumnsMax = 22;
const gap = { text: '  ' };

function draw(scene: Scene, columns: number, rows: number): Frame {
  const { view } = scene;
  const cells = view.nodes.map((node): [string, Span][] => [
    ...indexesOf(view, node),
    ['port', quiet(portOf(node))],
  ]);
  const labels = cells[0]?.map(([label]) => label) ?? [];
  const widths = labels.map((label, at) =>
    Math.max(label.length, ...cells.map((row) => row[at]?.[1].text.length ?? 0)),
  );
  const aligned = (spans: Line) =>
    spans.flatMap((span, at) => [gap, ...spread([], [span], widths[at] ?? 0)]);
  const lines = view.nodes.map((node, at) => {
    const facts = [
      ...nodeWithRole(scene, node),
      ...aligned(cells[at]?.map(([, value]) => value) ?? []),
      gap,
    ];
    return [...facts, ...remarks(scene, node, columns - lengthOf(facts))];
  });
  return {
    title: [...roleHeading(scene, 'Nodes'), ...aligned(labels.map(quiet))],
    lines: visibleNodeRows(scene, lines, rows),
  };
}

function remarks(scene: Scene, node: NodeView, columns: number): Line {
  const width = Math.min(columns, activityColumnsMax);
  const activity = activityLine(scene, node, width);
  const faults = faultLine(scene.view, node, columns);
  const both = [...spread(activity, [], width), gap, ...faults];
  if (lengthOf(both) <= columns) return both;
  return faults.length === 0 || isUrgent(node) ? activity : faults;
}
