/** What the terminal UI needs from its caller. */

import type { ClientLine, ClusterHandle } from '../../core/control/index.js';
import type { LineReply, ReplayControls } from '../picture/index.js';
import type { Guide } from './panels/guide.js';
import type { GuideLook, QuitMode } from './scene.js';
import type { Theme } from './terminal/theme.js';

/** Controls of a recording, which is played in place of a live cluster. */
export interface Playback extends ReplayControls {
  /** The position for the title line, for example `REPLAY 0:34 / 2:10`. */
  statusText(): string;
}

export interface TuiOptions {
  readonly cluster: ClusterHandle;
  /** Sends a line to its node's RESP port. A rejection is shown as the reply. */
  readonly sendCommand: (line: ClientLine) => Promise<LineReply>;
  readonly quitMode: QuitMode;
  readonly stdin: NodeJS.ReadStream;
  /**
   * The caller must handle its errors and then end the UI by `signal`. The threads of nodes write
   * to it too, each with an error listener, so one more here would trigger Node's leak warning.
   */
  readonly stdout: NodeJS.WriteStream;
  /** False leaves the mouse to the terminal, for example to select text. */
  readonly hasMouse: boolean;
  /** False for plain text, with the same information. */
  readonly colour: boolean;
  /** Without it, the theme follows the background of the terminal. */
  readonly theme?: Theme | undefined;
  readonly version: string;
  /** Shown below the panels until the user does something. */
  readonly greeting?: string | undefined;
  /**
   * The controls of the recording that is shown. Some keys then control it, and none acts on nodes.
   */
  readonly playback?: Playback | undefined;
  /** True for a terminal that only looks: keys that would change the cluster are refused. */
  readonly isWatcher?: boolean;
  /** A text below the panels, such as a lesson. Its keys go before those of the panels. */
  readonly guide?: Guide;
  /** Returns the step of the guide: the same object until the next one begins. */
  readonly currentStep?: () => { readonly look: GuideLook | null } | undefined;
  /** Ends the UI as `q` does, for example when the cluster stops by itself. */
  readonly signal?: AbortSignal;
}
