/** The columns between a node's name and its log on a slide: its role, term and election timer. */

import { type ClusterView, inEngineWords } from '../../../core/control/index.ts';
import { phaseOf, phaseText, type Slide, type SlideRow } from '../../picture/index.ts';
import { isDown, termSpan } from '../panels/node-summary.ts';
import type { Scene } from '../scene.ts';
import type { Line } from '../terminal/paint.ts';
import { bar } from '../text/bar.ts';
import { alert, quiet, spread, strong } from '../text/format.ts';
import type { Column } from './blocks.ts';
import { withEmphasis } from './tones.ts';

/** Roles and terms are padded to these widths, so that an election moves nothing. */
const roleColumns = 11;
const termColumns = 7;
const timerBarColumns = 10;
const timerTextColumns = 8;

export function roleColumn({ view, ui }: Scene, slide: Slide, isTermBesideRole: boolean): Column {
  const gap = quiet(' ');
  return slide.rows.map((row) => {
    const selection = strong(row.node.id === ui.selected ? '◂' : ' ');
    const role = spread([selection, ...roleOf(view, slide, row)], [gap], roleColumns);
    const term = spread(termOf(view, slide, row), [gap], termColumns);
    return isTermBesideRole ? [[...role, ...term]] : [role, [gap, ...term]];
  });
}

function roleOf(view: ClusterView, slide: Slide, { node, emphasis, isRemoved }: SlideRow): Line {
  if (isRemoved) return [alert('removed')];
  const phase = phaseOf(node);
  // Only the leader and faults keep their symbols, because the others could pass for votes.
  const text = phaseText(phase, view).replace(/^[●○▲△] /, '');
  // A node that is down says so even before the lesson has introduced roles.
  if (isDown(node)) return [alert(text)];
  if (!slide.shows('roles')) return [];
  const isPassive = phase === 'follower' || phase === 'learner';
  return withEmphasis([isPassive ? { text } : strong(text)], emphasis);
}

function termOf(view: ClusterView, slide: Slide, { node, emphasis }: SlideRow): Line {
  if (!slide.shows('terms')) return [];
  return withEmphasis([termSpan(node, inEngineWords(view, 'term '))], emphasis);
}

/** Each bar shows the share of its timeout that is left, so a heartbeat refills it. */
export function timerColumn({ rows }: Slide): Column {
  return rows.map(({ node, countsDown }) => {
    const timer = !isDown(node) && phaseOf(node) !== 'leader' && node.report?.electionTimer;
    if (!timer) return [];
    const left = quiet((countsDown ? `${timer.leftMs} ms ` : '').padStart(timerTextColumns));
    return [[quiet('timer '), ...bar(timer.leftMs, timer.timeoutMs, timerBarColumns), left]];
  });
}
