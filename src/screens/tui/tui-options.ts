/** What the terminal UI needs from its caller. */

import type { ClientLine, ClusterHandle, Connect, KeyAction } from '../../core/control/index.ts';
import type { LineReply } from '../picture/index.ts';
import type { Guide } from './panels/guide.ts';
import type { GuideLook, QuitMode } from './scene.ts';
import type { Theme } from './terminal/theme.ts';

/** Controls of a recording, which is played in place of a live cluster. */
export interface Playback {
  control(action: KeyAction<'replay'>): void;
  /** The position for the title line, for example `REPLAY 0:34 / 2:10`. */
  statusText(): string;
}

export interface TuiOptions {
  readonly cluster: ClusterHandle;
  /** Opens the connections for the Redis commands that the user types. Absent for a recording. */
  readonly connect?: Connect;
  /** Sends a line of the background writer on a connection of its own. */
  readonly sendCommand: (line: ClientLine) => Promise<LineReply>;
  readonly quitMode: QuitMode;
  readonly stdin: NodeJS.ReadStream;
  /**
   * The caller must handle this stream's errors by aborting `signal`. Each node's worker thread already adds an error
   * listener to it, so another one from the UI would trigger Node's listener leak warning.
   */
  readonly stdout: NodeJS.WriteStream;
  /** False leaves the mouse to the terminal, for example to select text. */
  readonly hasMouse: boolean;
  /** False renders plain text without colours. No information is lost. */
  readonly colour: boolean;
  /** Defaults to the theme that suits the terminal's background colour. */
  readonly theme?: Theme | undefined;
  readonly version: string;
  /** A welcome message, shown below the panels until the user's first action. */
  readonly greeting?: string | undefined;
  /** Set when showing a recording. Keys then control the playback, and cannot act on nodes. */
  readonly playback?: Playback | undefined;
  /** True for read-only mode: keys that would change the cluster are refused. */
  readonly isWatcher?: boolean;
  /** A text pane below the panels, such as a lesson. Its key bindings take precedence over those of the panels. */
  readonly guide?: Guide;
  /** Returns the current lesson step. Must return the same object until the next step begins. */
  readonly currentStep?: () => { readonly look: GuideLook | null } | undefined;
  /** Ends the UI as `q` does, for example when the cluster stops by itself. */
  readonly signal?: AbortSignal;
}
