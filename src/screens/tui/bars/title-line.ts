/** The line at the top of the screen: who leads, whether writes succeed, and the active faults. */

import {
  armedFaultTexts,
  type ClusterView,
  describeLeader,
  isSupported,
  leaderOf,
  serviceOf,
  speedText,
  toStatus,
} from '../../../core/control/index.js';
import { asReplayed, cut, partitionOf, wrap } from '../../picture/index.js';
import type { Scene } from '../scene.js';
import type { Line } from '../terminal/paint.js';
import { alert, lengthOf, oneLine, quiet, spread, strong, tintTerms } from '../text/format.js';

const gap = { text: '   ' };
const nameColumnsMax = 24;
const harmLinesMax = 3;

export function titleLines(scene: Scene, columns: number): Line[] {
  const { view, playback } = scene;
  const state = joined([leaderLine(scene), serviceLine(scene)]);
  const shown = playback === undefined ? view : asReplayed(view);
  // The cards name the faults of links and disks too, so a short title leaves those out. A lesson may have no cards.
  const uncarded = { ...shown, links: [], faults: { ...shown.faults, disks: [] } };
  const least = faultsLine(scene.isGuided ? shown : uncarded, scene);
  const all = faultsLine(shown, scene);
  const position = playback === undefined ? [] : [strong(playback)];
  const program = view.cluster === 'default' ? 'leto-cluster' : cut(view.cluster, nameColumnsMax);
  const name = playback === undefined ? [quiet(program)] : position;
  const line = [
    [all, name],
    [all, position],
    [least, name],
    [least, position],
  ]
    .map(([faults = [], right = []]) =>
      spread(joined([state, faults]), right.length > 0 ? [gap, ...right] : [], columns),
    )
    .find((one) => lengthOf(one) <= columns);
  const overflow = [state, joined([position, least])].filter((one) => lengthOf(one) > 0);
  return [...(line ? [line] : overflow), ...harmLines(view.faults.harm, columns)];
}

function joined(parts: readonly Line[]): Line {
  return parts
    .filter((part) => lengthOf(part) > 0)
    .flatMap((part, at) => (at === 0 ? part : [gap, ...part]));
}

function leaderLine({ view, nowMs }: Scene): Line {
  const [text = ''] = describeLeader(toStatus(view, nowMs), view).split('; ');
  return tintTerms(text).map((span) => ({ ...span, tone: 'strong' }));
}

/** Says whether writes succeed. What the background writer observes outranks what the links and roles suggest. */
function serviceLine({ view, ui, nowMs, isGuided }: Scene): Line {
  // A lesson stops and steps time by itself, several times a second.
  const speed = isGuided ? 1 : view.speed;
  const { isServing, text } = serviceOf({ ...toStatus(view, nowMs), speed }, view);
  if (speed === 0) return [strong(`‖ ${text}`)];
  const isObserved = ui.isWriting && leaderOf(view) !== null;
  if (!isServing && (isSupported(view, 'guarantees') || !isObserved)) return [alert(`✗ ${text}`)];
  if (isObserved && ui.writes.isFailing) return [alert('✗ writes fail')];
  const verdict = isObserved
    ? 'writes succeed'
    : text.startsWith('serving')
      ? 'accepts writes'
      : '';
  const reach = text.replace('serving, ', '');
  return verdict === ''
    ? [quiet(reach)]
    : [{ text: `✓ ${verdict}`, tone: 'good' }, quiet(`, ${reach}`)];
}

function faultsLine(view: ClusterView, { nowMs, isGuided }: Scene): Line {
  const groups = partitionOf(view)?.map((group) => group.join(' '));
  const links = view.links.filter((link) => !(groups && link.cut));
  const texts = [
    ...(groups ? [`✂ ${groups.join(' | ')}`] : []),
    ...armedFaultTexts({ ...view, links }, nowMs),
    ...(isGuided || view.speed === 0 || view.speed === 1 ? [] : [speedText(view.speed)]),
  ];
  return [alert(texts.join(' · '))];
}

/** Renders `harm`, the description of a violated Raft guarantee, as a permanent full-width alert. */
function harmLines(harm: string | undefined, columns: number): Line[] {
  if (harm === undefined) return [];
  return wrap(oneLine(harm), columns - 2, harmLinesMax).map((text) =>
    spread([{ text: ` ${text}` }], [], columns).map((span) => ({
      ...span,
      tone: 'alert',
      fill: 'solid',
    })),
  );
}
