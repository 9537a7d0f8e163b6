/**
 * Holds the UI state and performs the side effects of each key press: dispatching cluster operations, sending Redis
 * commands, starting background writes. The pure functions in decide.ts determine what a key does.
 */

import { isDeepStrictEqual } from 'node:util';
import { Listeners, toErrorData } from '../../../core/base/index.ts';
import {
  type Act,
  actionOf,
  type ClusterHandle,
  type ClusterView,
  type Intent,
  isAboutSituation,
  readClientLine,
  sampleWrite,
  shownCommand,
  situationOf,
  verbLineOf,
} from '../../../core/control/index.ts';
import {
  BackgroundWriter,
  CommandSession,
  HistoryReader,
  type LogGrid,
} from '../../picture/index.ts';
import type { ExternalStore } from '../external-store.ts';
import type { Band } from '../layout/arrange.ts';
import { followGuide, wantsPanels } from '../layout/focus.ts';
import { initialUi, type Scene, type StatusNote, selectedNode, type UiState } from '../scene.ts';
import type { MouseInput } from '../terminal/input-parser.ts';
import type { TuiOptions } from '../tui-options.ts';
import { actsOnSelected, decide } from './decide.ts';
import { decideMouse } from './decide-mouse.ts';
import { decidePaste } from './decide-prompt.ts';
import { FastForward } from './fast-forward.ts';
import { Inspector } from './inspector.ts';
import { LogReader } from './log-reader.ts';
import { asWatcher, decideAsWatcher, decideInPlayback } from './read-only.ts';
import { typedKeysOf } from './typed-keys.ts';
import { refuse, type UiDecision } from './ui-decision.ts';

type ControlOptions = Omit<TuiOptions, 'stdin' | 'stdout' | 'hasMouse' | 'colour' | 'version'>;

interface Terminal {
  readonly redraw: () => void;
  readonly suspend: () => void;
  readonly quit: () => void;
}

export class Controls implements ExternalStore<UiState> {
  readonly #options: ControlOptions;
  readonly #terminal: Terminal;
  readonly #listeners = new Listeners();
  readonly #backgroundWriter: BackgroundWriter;
  readonly #inspector: Inspector;
  readonly #historyReader: HistoryReader;
  readonly #logReader: LogReader;
  readonly #fastForward: FastForward;
  #ui: UiState;
  #isMarkShown = true;
  #writeCount = 0;
  readonly #session: CommandSession | undefined;
  /** The last action on the cluster at the time when the status note was written. */
  #actOfNote: Act | null;
  /** The situation in which the status note holds, if it is a refusal. Otherwise null. */
  #situationOfNote: string | null = null;

  constructor(options: ControlOptions, terminal: Terminal) {
    this.#options = options;
    const { quitMode, greeting, connect, sendCommand } = options;
    const note = greeting === undefined ? null : { text: greeting, isFailure: false };
    this.#ui = { ...initialUi, quitMode, note };
    this.#actOfNote = this.#view().lastAct;
    this.#terminal = terminal;
    this.#session = connect && new CommandSession(connect);
    this.#session?.transcript.subscribe(() => this.#showTranscript());
    const ask: ClusterHandle['ask'] = async (question) => options.cluster.ask(question);
    this.#backgroundWriter = new BackgroundWriter({
      view: () => this.#view(),
      send: (node, words) => sendCommand(readClientLine(words.join(' '), node, this.#view())),
      ask,
      onChange: (writes) => this.#show({ ...this.#ui, writes }),
    });
    this.#historyReader = new HistoryReader(ask, (result) => {
      const { entryHistory } = this.#ui;
      if (entryHistory) this.#show({ ...this.#ui, entryHistory: { ...entryHistory, result } });
    });
    this.#logReader = new LogReader(ask, (commands) => this.#show({ ...this.#ui, commands }));
    this.#fastForward = new FastForward(options.cluster, (next) => this.#setNote(next));
    this.#inspector = new Inspector(ask, (inspection) => {
      // Skip unchanged results: redrawing after every poll would double the idle CPU usage.
      if (isDeepStrictEqual(inspection, this.#ui.inspection)) return;
      this.#show({ ...this.#ui, inspection });
    });
  }

  current(): UiState {
    return this.#ui;
  }

  readonly subscribe = this.#listeners.subscribe;

  press(keys: readonly string[]): void {
    for (const key of keys) {
      if (this.#ui.note?.isFailure) this.#setNote(null);
      if (this.#cancels(key)) this.#session?.cancel();
      else if (!this.#isForGuide(key)) this.#perform(this.#decide(key));
    }
  }

  /** While the panel of replies is open, Esc first ends what it waits for. */
  #cancels(key: string): boolean {
    const { prompt, isHelpOpen, opened } = this.#ui;
    const isFree = !prompt && !isHelpOpen && opened[0] === 'client';
    return key === 'Esc' && isFree && this.#session?.isCancellable === true;
  }

  /**
   * Offers a key press to the lesson pane, and returns true if the pane handled it. The pane gets no keys while a
   * prompt or the help is open. Nor does it get Enter while the log panel has the focus, where it explains an entry.
   */
  #isForGuide(key: string): boolean {
    const { prompt, isHelpOpen, focus } = this.#ui;
    const { guide } = this.#options;
    if (!guide || prompt || isHelpOpen || (key === 'Enter' && focus === 'log')) return false;
    if (actionOf(key, 'lesson', 'terminal') !== 'dashboard')
      return guide.press(key, wantsPanels(this.#ui));
    const ui = { ...followGuide(this.#ui), prefersDashboard: !wantsPanels(this.#ui) };
    this.#perform({ type: 'update', ui });
    return true;
  }

  /** Handles a mouse event. `scene` and `bands` are the state and layout currently on screen. */
  point(mouse: MouseInput, scene: Scene, bands: readonly Band[]): void {
    this.#perform(decideMouse(mouse, { ...scene, ui: this.#ui }, bands));
  }

  paste(text: string): void {
    const { isWatcher, playback } = this.#options;
    const decision = decidePaste(text, this.#ui);
    this.#perform(isWatcher || playback ? asWatcher(decision, this.#ui) : decision);
  }

  /** Handles key presses from a single read of stdin, dropping those that may be pasted text rather than typing. */
  pressTogether(keys: readonly string[]): void {
    const isGuided = this.#options.guide !== undefined;
    const typed = typedKeysOf(keys, { view: this.#view(), ui: this.#ui, isGuided });
    if (typed.length === 0) this.paste('');
    else this.press(typed);
  }

  /** Records whether the selected node is visible. While it is not, shortcuts that act on that node are refused. */
  showMark(isShown: boolean): void {
    this.#isMarkShown = isShown;
  }

  /** Starts or stops polling the selected node; call with true while the inspector is visible. */
  inspect(isShown: boolean): void {
    this.#inspector.watch(isShown ? () => this.#inspectionTarget() : null);
  }

  /** Fetches the commands of the entries visible in the log panel. Pass null while the panel is hidden. */
  readLog(view: ClusterView, grid: LogGrid | null): void {
    if (!this.#options.playback) this.#logReader.follow(view, grid);
  }

  /** Resets the focus, scrolling and status message. Called when a lesson begins a step. */
  beginStep(): void {
    this.#perform({ type: 'update', ui: { ...followGuide(this.#ui), note: null } });
    this.#session?.startAfresh();
  }

  stopWrites(): void {
    if (this.#ui.isWriting)
      this.#perform({ type: 'update', ui: { ...this.#ui, isWriting: false } });
  }

  /** Clears the status note once it may be untrue: after an action, perhaps from another terminal, or an election. */
  expireNote(): void {
    if (this.#fastForward.isRunning) return;
    const { lastAct } = this.#view();
    // A lesson stops and steps time by itself, several times a second.
    const isLessonClock = this.#options.guide && /^(speed|step|run)/.test(lastAct?.verb ?? '');
    const hasActed = lastAct !== this.#actOfNote && !isLessonClock;
    const hasPassed =
      this.#situationOfNote !== null && this.#situationOfNote !== situationOf(this.#view());
    if (this.#ui.note && (hasActed || hasPassed)) this.#setNote(null);
  }

  stop(): void {
    this.#session?.close();
    this.#backgroundWriter.stop();
    this.#inspector.watch(null);
    this.#historyReader.watch(null);
    this.#logReader.stop();
    this.#fastForward.stop();
  }

  #decide(key: string): UiDecision {
    const { playback } = this.#options;
    if (playback) return decideInPlayback(key, this.#ui, this.#view(), playback);
    if (!this.#isMarkShown && actsOnSelected(key, this.#ui)) {
      if (this.#options.guide && !wantsPanels(this.#ui)) {
        const selected = selectedNode(this.#view(), this.#ui)?.id ?? null;
        return refuse({ ...this.#ui, selected }, `choose a node with ↑↓, then press ${key} again`);
      }
      return refuse(this.#ui, 'the selected node is out of view; press Esc to see it first');
    }
    const decideOn = this.#options.isWatcher ? decideAsWatcher : decide;
    return decideOn(key, this.#ui, this.#view());
  }

  #perform(decision: UiDecision): void {
    if (decision.type === 'fastForward') {
      this.#show(decision.ui);
      void this.#fastForward.run();
      return;
    }
    if ('ui' in decision) this.#show(decision.ui);
    if (decision.type === 'dispatch') void this.#dispatch(decision.intent, decision.writesTo);
    else if (decision.type === 'sendCommand') void this.#session?.run(decision.line);
    else if (decision.type !== 'update') this.#terminal[decision.type]();
    this.#backgroundWriter.setRunning(this.#ui.isWriting);
    this.#historyReader.watch(this.#ui.entryHistory && this.#ui.entry);
  }

  async #dispatch(intent: Intent, writesTo?: string): Promise<void> {
    const command = shownCommand(this.#view(), verbLineOf(intent));
    const note = { text: `running: ${command}`, isFailure: false };
    this.#setNote(note);
    try {
      await this.#options.cluster.dispatch(intent);
      if (this.#ui.note === note) this.#setNote(null);
      if (writesTo) await this.#writeOnce(writesTo);
    } catch (error) {
      const data = toErrorData(error);
      const failure = { text: `failed: ${command}: ${data.message}`, isFailure: true };
      this.#setNote(failure, isAboutSituation(data));
    }
  }

  /** Uses a connection of its own, so that the write joins no transaction of the command line. */
  async #writeOnce(node: string): Promise<void> {
    const line = readClientLine(sampleWrite(++this.#writeCount), node, this.#view());
    const show = this.#session?.transcript.add({ command: line.text, isWaiting: true });
    const { lines: reply, isFailure } = await this.#options
      .sendCommand(line)
      .catch((error) => ({ lines: [toErrorData(error).message], isFailure: true }));
    show?.({ reply, isFailure, isWaiting: false });
  }

  #showTranscript(): void {
    const before = this.#ui.transcript;
    const transcript = this.#session?.transcript.exchanges() ?? [];
    this.#show({ ...this.#ui, transcript });
    // Show the news in the status line: during a lesson the client panel is hidden, and only the replies to reads and
    // writes appear elsewhere.
    const news = transcript.findLast((one) => !one.isWaiting && !before.includes(one));
    if (!news || !this.#options.guide) return;
    const { command, reply, isFailure } = news;
    this.#setNote({ text: (command && `${command} → `) + reply.join('; '), isFailure });
  }

  #inspectionTarget() {
    const node = selectedNode(this.#view(), this.#ui);
    return node && { node: node.id, prefix: this.#ui.prefix };
  }

  #setNote(note: StatusNote | null, isRefusal = false): void {
    this.#show({ ...this.#ui, note }, isRefusal);
  }

  #show(ui: UiState, isRefusal = ui.note?.isFailure): void {
    if (ui === this.#ui) return;
    const isOtherNode = ui.selected !== this.#ui.selected || ui.prefix !== this.#ui.prefix;
    if (ui.note !== this.#ui.note) {
      this.#actOfNote = this.#view().lastAct;
      this.#situationOfNote = isRefusal ? situationOf(this.#view()) : null;
    }
    this.#ui = ui;
    if (isOtherNode) void this.#inspector.refresh();
    this.#listeners.emit();
  }

  #view() {
    return this.#options.cluster.view();
  }
}
