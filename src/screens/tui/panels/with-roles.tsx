/** Adds role and term columns to a panel with one row per node, so that it can replace the nodes panel. */

import { inEngineWords, type NodeView, type Supporting } from '../../../core/control/index.js';
import { cut, phaseOf } from '../../picture/index.js';
import type { Scene } from '../scene.js';
import { type Line, paintPlain } from '../terminal/paint.js';
import { Lines } from '../text/lines.js';
import type { Panel } from './panel.js';
import { nodeOfLine } from './pick-node.js';

const roleColumns = 'candidate'.length;
const termColumns = 3;
const addedColumns = 1 + roleColumns + termColumns + 1;

/** Adds role and term columns to a panel, after each line's first span, which must be its heading or a node label. */
export function withRoles(panel: Panel): Panel {
  const linesOf = (scene: Scene, columns: number, rows: number) =>
    (panel.lines?.(scene, columns - addedColumns, rows) ?? []).map((line, at) => {
      const node = nodeOfLine(scene.view, line);
      const added =
        at === 0 ? headSpans(line, scene.view) : node ? roleSpans(node, scene.view) : [];
      return line.toSpliced(1, 0, ...added);
    });
  return {
    ...panel,
    Show: ({ scene, columns, rows }) => (
      <Lines lines={linesOf(scene, columns, rows)} columns={columns} rows={rows} />
    ),
    pick: (scene, cell) => {
      const [column, columns] = [cell.column - addedColumns, cell.columns - addedColumns];
      return panel.pick?.(scene, { ...cell, column, columns }) ?? {};
    },
  };
}

/** The width of the label that starts a node's row: selection marker, node id and role symbol. */
const labelColumns = 6;

/** Renders the `term` heading, right-aligned with the term column whatever the length of the panel's title. */
function headSpans(head: Line, view: Supporting): Line {
  const before = paintPlain(head.slice(0, 1)).length - labelColumns;
  return [
    {
      text: inEngineWords(view, 'term')
        .padStart(addedColumns - 1 - before)
        .padEnd(addedColumns),
    },
  ];
}

function roleSpans(node: NodeView, view: Supporting): Line {
  const phase = phaseOf(node);
  const role = ` ${cut(inEngineWords(view, phase), roleColumns).padEnd(roleColumns)}`;
  const tone = node.state === 'dead' ? 'alert' : 'strong';
  const term = node.report?.term;
  const text = String(term ?? '').padStart(termColumns);
  return [
    phase === 'follower' ? { text: role } : { text: role, tone },
    term === undefined || node.state === 'dead' ? { text, tone: 'quiet' } : { text, term },
    { text: ' ' },
  ];
}
