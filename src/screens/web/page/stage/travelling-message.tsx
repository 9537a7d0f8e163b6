/** Animates a message to its receiver, or to the point where it is lost. */

import { type ReactNode, useLayoutEffect, useRef } from 'react';
import type { MessageNote } from '../../../../core/control/index.ts';
import { messageTitle } from '../../../picture/index.ts';
import type { Segment } from '../motion/geometry.ts';
import { translation } from '../motion/traveller.tsx';
import { MessageMark, MessageShape } from './message-mark.tsx';
import type { NumberedFlight } from './use-flights.ts';

interface TravellingMessageProps {
  readonly flight: NumberedFlight;
  readonly way: Segment;
  readonly label: string;
  readonly hasTerm: boolean;
  /** How long a cross marks the point where the message was lost. Null if the message arrives. */
  readonly crossMs: number | null;
  readonly onOpen: () => void;
  readonly onLanded: () => void;
}

export function TravellingMessage(props: TravellingMessageProps): ReactNode {
  const { flight, way, label, crossMs, onOpen } = props;
  const ref = useRef<HTMLButtonElement>(null);
  const latest = useRef(props);
  latest.current = props;
  const [from, to] = [translation(way.from), translation(way.to)];
  useLayoutEffect(() => {
    const button = ref.current;
    if (!button) return;
    const [mark, cross] = ['.message-mark', '[data-kind=lost]'].map((one) =>
      button.querySelector(one),
    );
    const delay = flight.startMs - performance.now();
    const duration = flight.endMs - flight.startMs;
    const easing = 'ease-in-out';
    const shown = { opacity: 1 };
    const frames = [
      { translate: from, ...shown },
      { translate: to, ...shown },
    ];
    const travel = button.animate(frames, { delay, duration, easing, fill: 'forwards' });
    const fading = [{ opacity: 1, offset: 0 }, { opacity: 1, offset: 0.92 }, { opacity: 0 }];
    const fade = mark?.animate(fading, { delay, duration, fill: 'forwards' });
    const lingering = [{ opacity: 1 }, { opacity: 1, offset: 0.7 }, { opacity: 0 }];
    const linger = cross?.animate(lingering, { delay: delay + duration, duration: crossMs ?? 0 });
    (linger ?? travel).onfinish = () => latest.current.onLanded();
    return () => {
      for (const animation of [travel, fade, linger]) animation?.cancel();
    };
  }, [flight, from, to, crossMs]);
  const animations = () => ref.current?.getAnimations({ subtree: true }) ?? [];
  return (
    <button
      ref={ref}
      type="button"
      className="message travelling"
      onPointerDown={onOpen}
      onClick={onOpen}
      // Pause the animation while the message has the keyboard focus.
      onFocus={() => {
        for (const animation of animations()) animation.pause();
      }}
      onBlur={() => {
        for (const animation of animations()) animation.play();
      }}
    >
      <MessageMark note={flight.note} label={label} hasTerm={props.hasTerm} isDecoration />
      {crossMs !== null && <MessageShape kind="lost" />}
      <span className="spoken">{messageName(flight.note)}</span>
    </button>
  );
}

export function messageName({ type, from, to }: MessageNote): string {
  return `${messageTitle(type)} from ${from} to ${to}`;
}
