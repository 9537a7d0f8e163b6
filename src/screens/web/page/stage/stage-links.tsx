/** Draws the links that carry messages, the faults of links, and the brick wall that represents a partition. */

import type { ReactNode } from 'react';
import type { ClusterView, LinkFault } from '../../../../core/control/index.ts';
import { phaseOf } from '../../../picture/index.ts';
import { bisector, endsOf, pointOn, type Segment, shifted, towards } from '../motion/geometry.ts';
import { pressable } from './pressable.ts';
import { laneBetween, linkBetween, type StageLayout } from './stage-layout.ts';
import { hasPair, type NodePair } from './walls.ts';

interface ShownLink {
  readonly ends: NodePair;
  readonly line: Segment;
  readonly kind: 'healthy' | 'cut' | 'faulty';
  readonly isOneWay: boolean;
  /** A label for packet loss or delay. Empty if the line's style says enough. */
  readonly words: string;
}

interface StageLinksProps {
  readonly view: ClusterView;
  readonly layout: StageLayout;
  /** The pairs of nodes that a partition separates. A brick wall is drawn between them instead of a link. */
  readonly separated: readonly NodePair[];
  readonly wall: readonly Segment[];
  /** Called to heal the links or the partition that the user clicked. Null if the page is read-only. */
  readonly onHeal: ((pairs: readonly NodePair[]) => void) | null;
}

export function StageLinks({ view, layout, separated, wall, onHeal }: StageLinksProps): ReactNode {
  const links = linksOf(view, layout).filter(({ ends }) => !hasPair(separated, ...ends));
  const healing = (label: string, pairs: readonly NodePair[]) =>
    onHeal ? pressable(label, () => onHeal(pairs)) : {};
  const hint = onHeal ? '. Click to heal it.' : '';
  return (
    <>
      {links.map((link) => {
        const [from, to] = link.ends;
        const key = `${from} ${to}`;
        if (link.kind === 'healthy')
          return (
            isInUse(view, link.ends) && <line key={key} className="link" {...endsOf(link.line)} />
          );
        const name = link.isOneWay
          ? `link from ${from} to ${to}`
          : `link between ${from} and ${to}`;
        return (
          <g key={key} className="broken" {...healing(`Heal the ${name}`, [link.ends])}>
            <title>{`The ${name}: ${link.words || 'cut'}${hint}`}</title>
            <BrokenLink {...link} />
          </g>
        );
      })}
      {wall.length > 0 && (
        <g className="broken" {...healing('Heal the partition', separated)}>
          <title>{`A partition: no message crosses this wall${hint}`}</title>
          {wall.map((piece) => (
            <WallPiece key={Object.values(endsOf(piece)).join()} line={piece} />
          ))}
        </g>
      )}
    </>
  );
}

/** Followers do not talk to each other, so only the links of a leader or a candidate are in use. */
function isInUse({ nodes }: ClusterView, ends: NodePair): boolean {
  const phases = nodes.filter(({ id }) => ends.includes(id)).map(phaseOf);
  return !phases.includes('dead') && phases.some((one) => one === 'leader' || one === 'candidate');
}

/** Draws one segment of a partition's wall as two rows of bricks. */
export function WallPiece({ line }: { readonly line: Segment }): ReactNode {
  return (
    <>
      <line className="target" {...endsOf(line)} />
      <line className="wall" {...endsOf(shifted(line, 2.75))} />
      <line className="wall" {...endsOf(shifted(line, -2.75))} strokeDashoffset={8} />
    </>
  );
}

/** Draws a faulty link, with a bar across it if it is cut, and an arrow if the fault is one-way. */
export function BrokenLink({ line, kind, isOneWay, words }: Omit<ShownLink, 'ends'>): ReactNode {
  const middle = pointOn(line, 0.5);
  return (
    <>
      <line className="target" {...endsOf(line)} />
      <line className={`link ${kind}`} {...endsOf(line)} />
      {isOneWay && <ArrowHead line={line} />}
      {kind === 'cut' && <line className="cut-bar" {...endsOf(bisector(line, 9))} />}
      {words !== '' && (
        <text className="link-words" x={middle.x} y={middle.y}>
          {words}
        </text>
      )}
    </>
  );
}

export function ArrowHead({ line, size = 9 }: { line: Segment; size?: number }): ReactNode {
  const shaft = { from: towards(line.to, line.from, size), to: line.to };
  const corners = [line.to, shifted(shaft, size / 2).from, shifted(shaft, -size / 2).from];
  return (
    <polygon className="arrow-head" points={corners.map(({ x, y }) => `${x},${y}`).join(' ')} />
  );
}

/** Returns one line per pair of nodes, or one per direction if the two directions have different faults. */
function linksOf(view: ClusterView, layout: StageLayout): readonly ShownLink[] {
  const ids = [...layout.places.keys()];
  const pairs = ids.flatMap((from) => ids.map((to): NodePair => [from, to]));
  return pairs.flatMap((ends) => {
    const [from, to] = ends;
    const [state, back] = [stateOf(view, from, to), stateOf(view, to, from)];
    const isOneWay = state.kind !== back.kind || state.words !== back.words;
    const line = (isOneWay ? laneBetween : linkBetween)(layout, from, to);
    return line && (isOneWay || from < to) ? [{ ends, line, isOneWay, ...state }] : [];
  });
}

function stateOf(
  { links }: ClusterView,
  from: string,
  to: string,
): Pick<ShownLink, 'kind' | 'words'> {
  const fault = links.find((link) => link.from === from && link.to === to);
  if (!fault) return { kind: 'healthy', words: '' };
  return fault.cut ? { kind: 'cut', words: '' } : { kind: 'faulty', words: faultText(fault) };
}

function faultText({ drop, delayMs, jitterMs }: LinkFault): string {
  const loss = drop > 0 ? [`loses ${Math.round(drop * 100)}%`] : [];
  const delay = delayMs + jitterMs > 0 ? [`+${delayMs + jitterMs} ms`] : [];
  return [...loss, ...delay].join(', ');
}
