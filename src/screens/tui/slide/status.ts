/** The columns between a node's name and its log on a slide: its role, term and election timer. */

import { type ClusterView, inEngineWords } from '../../../core/control/index.js';
import { phaseOf, phaseText, type Slide, type SlideRow } from '../../picture/index.js';
import { isDown, termSpan } from '../panels/node-summary.js';
import type { Scene } from '../scene.js';
import type { Line } from '../terminal/paint.js';
import { bar } from '../text/bar.js';
import { alert, quiet, spread, strong } from '../text/format.js';
import type { Column } from './blocks.js';
import { withEmphasis } from './tones.js';

/** Roles and terms are padded to these widths, so that an election moves nothing. */
const roleColumns = 11;
const termColumns = 7;
const timerBarColumns = 14;

export function roleColumn({ view, ui }: Scene, slide: Slide, isTermBesideRole: boolean): Column {
  const gap = quiet(' ');
  return slide.rows.map((row) => {
    const selection = strong(row.node.id === ui.selected ? '◂' : ' ');
    const role = spread([selection, ...roleOf(view, slide, row)], [gap], roleColumns);
    const term = spread(termOf(view, slide, row), [gap], termColumns);
    return isTermBesideRole ? [[...role, ...term]] : [role, [gap, ...term]];
  });
}

function roleOf(view: ClusterView, slide: Slide, { node, emphasis }: SlideRow): Line {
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

/** All timers have the same scale, so the shortest bar is the first to run out. */
export function timerColumn({ rows }: Slide): Column {
  const timers = rows.map(({ node }) => {
    const isTicking = !isDown(node) && phaseOf(node) !== 'leader';
    return isTicking ? node.report?.electionTimer : null;
  });
  const longestMs = Math.max(...timers.map((timer) => timer?.timeoutMs ?? 0));
  return timers.map((timer) => {
    if (!timer) return [];
    return [[quiet('timer '), ...bar(timer.leftMs, longestMs, timerBarColumns), quiet(' ')]];
  });
}
