/**
 * The title line at the top of the screen: the leader, whether clients are being served, the speed, background writes,
 * the last user action and all active faults.
 */

import type { ReactNode } from 'react';
import {
  type Act,
  armedFaultTexts,
  describeLeader,
  serviceOf,
  speedText,
  toStatus,
} from '../../../core/control/index.js';
import { asReplayed, cut, widthOf, wrap } from '../../picture/index.js';
import type { BackgroundWrites, Scene } from '../scene.js';
import type { Line, Span } from '../terminal/paint.js';
import { cutLine, lengthOf, oneLine, tintTerms } from '../text/format.js';
import { Lines } from '../text/lines.js';
import type { Panel, PanelProps } from './panel.js';

const program = 'leto-cluster ';
/** The version is shown only if a cluster name of this length fits beside it. */
const nameColumnsPreferred = 10;

export const titleLine: Panel = {
  name: 'title',
  title: 'title',
  priority: 6,
  heights: (scene, columns) => [titleLines(scene, columns).length],
  Show: TitleLine,
};

function TitleLine({ scene, columns, rows }: PanelProps): ReactNode {
  return <Lines lines={titleLines(scene, columns)} columns={columns} rows={rows} />;
}

export function titleLines(scene: Scene, columns: number): Line[] {
  return [...stateLines(scene, columns), ...harmLines(scene.view.faults.harm, columns)];
}

const harmLinesMax = 3;

/** Renders `harm`, the description of a violated Raft guarantee, as a permanent full-width alert. */
function harmLines(harm: string | undefined, columns: number): Line[] {
  if (harm === undefined) return [];
  return wrap(oneLine(harm), columns - 2, harmLinesMax).map((line) => [
    {
      text: ` ${line}${' '.repeat(columns - 1 - widthOf(line))}`,
      tone: 'alert',
      isHighlighted: true,
    },
  ]);
}

/** Renders the cluster summary in the title. Active faults and nodes in other terms may overflow to a second line. */
function stateLines(scene: Scene, columns: number): Line[] {
  const facts = factsOf(scene);
  const more = moreOf(scene);
  const taken = lengthOf(facts) + lengthOf(more);
  if (program.length + nameColumnsPreferred + taken <= columns) {
    return [withName(scene, [...facts, ...more], columns)];
  }
  const [first, ...rest] = more;
  const second = first ? [{ ...first, text: first.text.trimStart() }, ...rest] : [];
  const lines = [withName(scene, facts, columns)];
  return second.length === 0 ? lines : [...lines, cutLine(second, columns)];
}

function factsOf({ view, ui, playback, nowMs }: Scene): Line {
  const status = toStatus(view, nowMs);
  const { isServing, text } = serviceOf(status, view);
  const [leader = ''] = describeLeader(status, view).split('; ');
  return [
    ...(playback === undefined ? [] : [{ text: `  ${playback}`, tone: 'strong' as const }]),
    { text: '  ' },
    ...tintTerms(leader),
    { text: `  ${text}`, ...(isServing ? {} : { tone: 'alert' as const }) },
    ...speedSpans(view.speed),
    ...backgroundWriteSpans(ui.backgroundWrites),
  ];
}

/** Renders the optional part of the title: nodes whose term differs from the leader's, and active faults. */
function moreOf({ view, nowMs, playback }: Scene): Line {
  const [, ...others] = describeLeader(toStatus(view, nowMs), view).split('; ');
  const shown = playback === undefined ? view : asReplayed(view);
  const armed = armedFaultTexts(shown, nowMs).join(' · ');
  return [
    ...(others.length === 0 ? [] : [{ text: '  ' }, ...tintTerms(others.join('; '))]),
    ...(armed === '' ? [] : [{ text: `  ${armed}`, tone: 'alert' as const }]),
  ];
}

/** Renders the first title line. After a user action, that action briefly replaces the cluster's name. */
function withName(scene: Scene, facts: Line, columns: number): Line {
  const { view, version, nowMs } = scene;
  const room = columns - lengthOf(facts);
  const act = actSpan(view.lastAct, nowMs, room);
  const wanted = Math.max(program.length + nameColumnsPreferred, act ? act.text.length + 2 : 0);
  const right = room < wanted + version.length ? '' : `  ${version}`;
  const name = act ?? { text: nameOf(view.cluster, room - right.length), tone: 'strong' };
  const space = ' '.repeat(Math.max(0, room - right.length - name.text.length));
  return [name, ...facts, { text: space }, { text: right, tone: 'quiet' }];
}

function nameOf(cluster: string, columns: number): string {
  const isWide = columns >= program.length + Math.min(cluster.length, nameColumnsPreferred);
  return cut(isWide ? program + cluster : cluster, columns);
}

/** How long the title shows the last user action, and how long it is highlighted before it dims. */
const actShownMs = 6000;
const actStrongMs = 4000;

/** True while the title still shows the last user action. `nowMs` uses the same clock as `act.atMs`. */
export function isActShown(act: Act | null, nowMs: number): boolean {
  return act !== null && nowMs >= act.atMs && nowMs < act.atMs + actShownMs;
}

function actSpan(act: Act | null, nowMs: number, columns: number): Span | null {
  if (!act || !isActShown(act, nowMs)) return null;
  const ageMs = nowMs - act.atMs;
  const nodes = act.nodes.length === 0 ? '' : ` (${act.nodes.join(', ')})`;
  const text = cut(` ${act.verb}${nodes} `, columns);
  return ageMs < actStrongMs ? { text, isHighlighted: true } : { text, tone: 'quiet' };
}

function speedSpans(speed: number): Span[] {
  return speed === 1 || speed === 0 ? [] : [{ text: `  ${speedText(speed)}`, tone: 'alert' }];
}

/** Renders how many of the UI's background writes succeeded and failed, even after they have been turned off. */
function backgroundWriteSpans({ isOn, acknowledged, failed }: BackgroundWrites): Span[] {
  if (!isOn && acknowledged + failed === 0) return [];
  const text = `  ${isOn ? 'writing' : 'wrote'} ${acknowledged}`;
  return failed === 0 ? [{ text }] : [{ text }, { text: ` failed ${failed}`, tone: 'alert' }];
}
