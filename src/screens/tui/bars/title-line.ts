/** The line at the top of the screen: who leads, whether writes succeed, and the active faults. */

import {
  armedFaultTexts,
  type ClusterView,
  leadershipOf,
  speedText,
  toStatus,
} from '../../../core/control/index.ts';
import {
  asReplayed,
  cut,
  partitionOf,
  pluralize,
  wrap,
  writeVerdictOf,
} from '../../picture/index.ts';
import type { Scene } from '../scene.ts';
import type { Line } from '../terminal/paint.ts';
import { alert, lengthOf, oneLine, quiet, spread, strong, tintTerms } from '../text/format.ts';

const gap = { text: '   ' };
const nameColumnsMax = 24;
const harmLinesMax = 3;

export function titleLines(scene: Scene, columns: number): Line[] {
  const { harm, advice } = scene.view.faults;
  return [...stateLines(scene, columns), ...harmLines(harm ?? advice, columns)];
}

/** Leaves out the least important parts until one line is enough, because a second line moves the whole screen. */
function stateLines(scene: Scene, columns: number): Line[] {
  const { ui, playback, isReadOnly, isGuided } = scene;
  const view = playback === undefined ? scene.view : asReplayed(scene.view);
  const service = serviceLine(scene);
  const state = joined([leaderLine(scene), service]);
  const brief = joined([leaderLine(scene), service.slice(0, 1)]);
  const allFaults = faultsLine(view, scene);
  // The cards name the faults of links and disks too, but a lesson or another panel may take their room.
  const fewFaults =
    isGuided || ui.isZoomed || ui.focus === 'log'
      ? allFaults
      : faultsLine({ ...view, links: [], faults: { ...view.faults, disks: [] } }, scene);
  const primary = [quiet(`primary :${view.primaryPort}`)];
  const mode = isReadOnly ? [strong(playback ?? 'watching')] : [];
  const name = view.cluster === 'default' ? 'leto-cluster' : cut(view.cluster, nameColumnsMax);
  const lineOf = (left: readonly Line[], right: Line) =>
    spread(joined(left), right.length > 0 ? [gap, ...right] : [], columns);
  const line = [
    ...(view.primaryPort
      ? [state, brief].map((left) => lineOf([left, allFaults], joined([primary, mode])))
      : [lineOf([state, allFaults], isReadOnly ? mode : [quiet(name)])]),
    lineOf([state, allFaults], mode),
    lineOf([brief, allFaults], mode),
    lineOf([state, fewFaults], mode),
    lineOf([brief, fewFaults], mode),
  ].find((one) => lengthOf(one) <= columns);
  return line ? [line] : [state, joined([mode, fewFaults])].filter((one) => lengthOf(one) > 0);
}

function joined(parts: readonly Line[]): Line {
  return parts
    .filter((part) => lengthOf(part) > 0)
    .flatMap((part, at) => (at === 0 ? part : [gap, ...part]));
}

function leaderLine({ view, nowMs }: Scene): Line {
  const { head } = leadershipOf(toStatus(view, nowMs), view);
  return tintTerms(head).map((span) => ({ ...span, tone: 'strong' }));
}

const verdictTones = { good: 'good', bad: 'alert', stopped: 'strong', unknown: 'quiet' } as const;

function serviceLine({ view, ui, nowMs, isGuided }: Scene): Line {
  const writes = ui.isWriting ? ui.writes : null;
  const { kind, text, detail } = writeVerdictOf(view, nowMs, writes, isGuided);
  return [{ text, tone: verdictTones[kind] }, ...(detail === '' ? [] : [quiet(detail)])];
}

function faultsLine(view: ClusterView, { ui, nowMs, isGuided }: Scene): Line {
  const groups = partitionOf(view)?.map((group) => group.join(' '));
  const links = view.links.filter((link) => !(groups && link.cut));
  const texts = [
    ...(ui.writes.lost > 0 ? [`${pluralize(ui.writes.lost, 'write')} LOST`] : []),
    ...(groups ? [`✂ ${groups.join(' | ')}`] : []),
    ...armedFaultTexts({ ...view, links }, nowMs),
    ...(isGuided || view.speed === 0 || view.speed === 1 ? [] : [speedText(view.speed)]),
  ];
  return [alert(texts.join(' · '))];
}

/** Renders `harm`, the description of a violated Raft guarantee, as a permanent full-width alert. */
function harmLines(harm: string | null | undefined, columns: number): Line[] {
  if (!harm) return [];
  return wrap(oneLine(harm), columns - 2, harmLinesMax).map((text) =>
    spread([{ text: ` ${text}` }], [], columns).map((span) => ({
      ...span,
      tone: 'alert',
      fill: 'solid',
    })),
  );
}
