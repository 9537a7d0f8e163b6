import type { ReactNode } from 'react';
import { wrap } from '../../picture/index.js';
import { columnsMin, rowsMin } from '../layout/layout.js';
import type { Line } from '../terminal/paint.js';
import { Lines } from '../text/lines.js';
import type { PanelProps } from './panel.js';
import { statusLines } from './status-line.js';

/** Replaces the UI in a terminal that is too small. Shows the minimum size, and any open prompt. */
export function TooSmall({ scene, columns, rows }: PanelProps): ReactNode {
  const needed = `leto-cluster needs a terminal of at least ${columnsMin}x${rowsMin}`;
  const text = `${needed}; this one is ${columns}x${rows}`;
  const prompt = scene.ui.prompt ? statusLines(scene, columns, 1) : [];
  const lines = wrap(text, columns, Math.max(1, rows - 1 - prompt.length));
  const all = [...lines.map((line): Line => [{ text: line }]), ...prompt];
  return <Lines lines={all} columns={columns} rows={all.length} />;
}
