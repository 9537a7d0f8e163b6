/** Playback controls for recordings, shared by the terminal UI and the web page. */

import type { ClusterView, KeyAction } from '../../core/control/index.js';

export interface ReplayControls {
  playOrPause(): void;
  faster(): void;
  slower(): void;
  moveBy(ms: number): void;
  toStart(): void;
  toEnd(): void;
  toNextEvent(): void;
}

const second = 1000;

const moves: Readonly<Record<KeyAction<'replay'>, (player: ReplayControls) => void>> = {
  playOrPause: (player) => player.playOrPause(),
  nextEvent: (player) => player.toNextEvent(),
  backSecond: (player) => player.moveBy(-second),
  forwardSecond: (player) => player.moveBy(second),
  backTenSeconds: (player) => player.moveBy(-10 * second),
  forwardTenSeconds: (player) => player.moveBy(10 * second),
  playSlower: (player) => player.slower(),
  playFaster: (player) => player.faster(),
  toStart: (player) => player.toStart(),
  toEnd: (player) => player.toEnd(),
};

export function controlReplay(player: ReplayControls, action: KeyAction<'replay'>): void {
  moves[action](player);
}

/** Hides the "recording" indicator in a replayed view, where it would suggest that a recording is in progress. */
export function asReplayed(view: ClusterView): ClusterView {
  return { ...view, faults: { ...view.faults, recording: null } };
}
