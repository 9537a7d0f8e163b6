/** Implements the `lesson` subcommand. Parsing lessons and checking their steps is done in src/screens/lesson. */

import { existsSync } from 'node:fs';
import { createInterface } from 'node:readline/promises';
import { setTimeout as pause } from 'node:timers/promises';
import { LetoError } from '../../../../core/base/index.ts';
import { clusterDefaults } from '../../../../core/control/index.ts';
import {
  type Lesson,
  type LessonDisplay,
  type LessonOutcome,
  LessonPace,
  type LessonUi,
  needsRedis,
  renderLessonReport,
  runLesson,
  type TimedLessonEvent,
} from '../../../../screens/lesson/index.ts';
import { pluralize } from '../../../../screens/picture/index.ts';
import { exitCodes } from '../../shell/exit-codes.ts';
import { print, printError, printJson } from '../../shell/output.ts';
import { OutputFile } from '../../shell/output-file.ts';
import { ProcessShutdown } from '../../shell/process-shutdown.ts';
import { ownCommand } from '../own-command.ts';
import { hasTerminal, showTui } from '../show/screen-options.ts';
import { type WebFlags, wantsPage, withClient } from '../show/web-page.ts';
import { ConsoleLessonUi } from './console-lesson-ui.ts';
import { toLessonCluster } from './lesson-cluster.ts';
import { readLessons } from './lesson-files.ts';
import { LessonHost } from './lesson-host.ts';
import { endIntervalMs, type PageTeaching, teachOnPage } from './lesson-page.ts';
import { lessonStartOf, stepAfter } from './lesson-start.ts';
import { lessonNarrator, lessonTable } from './lesson-text.ts';

export interface LessonFlags extends WebFlags {
  /** The name of the cluster that the lesson starts. */
  readonly name: string;
  readonly json: boolean;
  readonly color: boolean;
  readonly auto: boolean;
  /** With `--auto`, the wait before each step and each answer, in milliseconds. */
  readonly pace?: number;
  readonly plain: boolean;
  readonly step?: string;
  /** The RESP port of n1. */
  readonly port?: number;
  readonly report?: string;
}

/** How long a lesson step may take to complete once its command has been run on the student's behalf. */
const stepTimeoutMs = 120_000;
/** The default `--pace` in the terminal and web UIs: long enough to read a step aloud. */
const screenPaceMs = 20_000;

const exitCodeByOutcome: Readonly<Record<LessonOutcome['type'], number>> = {
  done: exitCodes.done,
  failed: exitCodes.failed,
  stopped: exitCodes.failed,
  timedOut: exitCodes.timedOut,
};

export function listLessons(json: boolean): void {
  const lessons = readLessons();
  const shown = lessons.map(({ name, title, teaches, section, track, settings, steps }) => ({
    ...{ name, title, teaches, section, nodes: settings.nodes ?? clusterDefaults.nodes },
    steps: steps.length,
    track,
    needsRedis: needsRedis({ settings, steps }),
  }));
  if (json) printJson(shown);
  else print(lessonTable(lessons));
}

/** Starts a cluster, runs a lesson on it, and stops the cluster. Returns the exit code. */
export async function giveLesson(name: string, flags: LessonFlags): Promise<number> {
  const start = lessonStartOf(name, flags.step);
  const { lesson } = start;
  const isOnPage = wantsPage(flags);
  const isOnScreen = hasTerminal() && !flags.plain && !flags.json && !isOnPage;
  await confirmOverwriting(flags);
  const shutdown = new ProcessShutdown();
  const hostOptions = {
    name: flags.name,
    port: flags.port,
    usesFixedPorts: hasTerminal(),
    isWatched: isOnScreen,
  };
  const host = new LessonHost(hostOptions, shutdown);
  let report: OutputFile | null = null;
  try {
    if (flags.report !== undefined) report = await OutputFile.open(flags.report, '--report');
    if (isOnScreen || (isOnPage && !flags.json))
      print(`starting ${pluralize(lesson.settings.nodes ?? clusterDefaults.nodes, 'node')} ...`);
    await host.renew(lesson.settings);
    const teaching = { ...start, host, shutdown, flags, report, events: [] };
    const teachIt = isOnPage ? teachInBrowser : isOnScreen ? teachOnScreen : teachInText;
    const outcome = await teachIt(teaching);
    if (outcome.type !== 'done') printError(outcome.why);
    if (!flags.json) printWayOn(teaching, outcome);
    return exitCodeByOutcome[outcome.type];
  } finally {
    await report?.close();
    await host.end();
    shutdown.dispose();
  }
}

/** After a built-in lesson, prints the command that starts the next one. */
function printNext({ name }: Lesson): void {
  const names = readLessons().map((lesson) => lesson.name);
  const next = names.includes(name) ? names[names.indexOf(name) + 1] : undefined;
  if (next !== undefined) print(`next: ${ownCommand()} lesson ${next}`);
}

/** Tells a person how to continue where they left, or else which lesson comes next. */
function printWayOn({ lesson, later, events, isWorkshop }: Teaching, outcome: LessonOutcome): void {
  const step = hasTerminal() ? stepAfter(events, isWorkshop) : null;
  if (step !== null) print(`to continue, run the same command with --step ${step}`);
  else if (outcome.type === 'done') printNext(later.at(-1) ?? lesson);
}

/**
 * Asks for confirmation before `--report` overwrites a file. Does not ask without a terminal or with `--json`.
 * @throws {LetoError} LETO_BAD_OPTION when the user declines
 */
async function confirmOverwriting({ report, json }: LessonFlags): Promise<void> {
  if (report === undefined || json || !process.stdin.isTTY || !existsSync(report)) return;
  const lines = createInterface({ input: process.stdin, output: process.stdout });
  const answer = await lines.question(`${report} exists. Replace it? [y/N] `);
  lines.close();
  if (/^y/i.test(answer.trim())) return;
  throw new LetoError('LETO_BAD_OPTION', `${report} stays as it is; choose another --report`);
}

interface Teaching extends Omit<PageTeaching, 'pace' | 'onEvent'> {
  readonly flags: LessonFlags;
  readonly report: OutputFile | null;
  /** The events of all lessons so far. */
  readonly events: TimedLessonEvent[];
}

async function teachInText(teaching: Teaching): Promise<LessonOutcome> {
  const { json, auto, pace = 0 } = teaching.flags;
  const input = auto ? new LessonPace(pace) : process.stdin;
  const ui = new ConsoleLessonUi(input, eventPrinter(json, auto));
  try {
    return await teach(teaching, ui, () => true);
  } finally {
    ui.close();
  }
}

function eventPrinter(json: boolean, isAuto: boolean): (event: TimedLessonEvent) => void {
  const textOf = lessonNarrator(isAuto);
  return (event) => {
    const text = json ? '' : textOf(event);
    if (json) printJson(event);
    else if (text !== '') print(text);
  };
}

async function teachInBrowser({ report, events, ...teaching }: Teaching): Promise<LessonOutcome> {
  const { auto, pace = screenPaceMs, json } = teaching.flags;
  const printEvent = eventPrinter(json, true);
  const onEvent = (event: TimedLessonEvent) => {
    events.push(event);
    printEvent(event);
  };
  try {
    return await teachOnPage({ ...teaching, pace: auto ? new LessonPace(pace) : null, onEvent });
  } finally {
    await report?.write(renderLessonReport(events));
  }
}

/** Shows the cluster with the lesson below it until the student has read the end, or leaves. */
async function teachOnScreen(teaching: Teaching): Promise<LessonOutcome> {
  const { host, shutdown, flags } = teaching;
  const { auto, pace = screenPaceMs } = flags;
  const isDirected = teaching.lesson.steps.some(({ cues }) => cues);
  const pacer = auto ? new LessonPace(pace) : null;
  // Loaded on demand, because it imports the terminal UI.
  const { LessonGuide } = await import('./lesson-guide.ts');
  const guide = new LessonGuide(
    () => host.cluster.view(),
    pacer,
    isDirected,
    teaching.lesson.undoesDetours,
  );
  const finished = new AbortController();
  const isRead = () => guide.takeRequest() === 'go';
  const outcome = teach(teaching, guide, isRead).finally(() => finished.abort());
  outcome.catch(() => {});
  await showTui({ mouse: true }, flags, {
    cluster: host,
    connect: host.connect,
    sendCommand: (line) => {
      host.recordBackgroundWrite(line);
      return withClient(host.cluster, {}).sendCommand(line);
    },
    quitMode: 'stop',
    guide,
    currentStep: () => guide.events.findLast((event) => event.type === 'step'),
    signal: AbortSignal.any([shutdown.signal, finished.signal]),
  });
  if (!finished.signal.aborted) shutdown.request();
  return outcome;
}

/** Runs the lessons one after the other. `isRead` says whether the student has read the end of one. */
async function teach(
  teaching: Teaching,
  ui: LessonUi & Pick<LessonDisplay, 'events' | 'begin'>,
  isRead: () => boolean,
): Promise<LessonOutcome> {
  const { lesson, later, isWorkshop, host, flags, report, events } = teaching;
  const { signal } = teaching.shutdown;
  const give = async (one: Lesson, [next, ...rest]: readonly Lesson[]): Promise<LessonOutcome> => {
    ui.begin(next ?? (isWorkshop ? 'closing' : null));
    if (one !== lesson) await host.renew(one.settings);
    const firstStep = one === lesson ? teaching.firstStep : 1;
    const options = { isAuto: flags.auto, stepTimeoutMs, signal, firstStep };
    const outcome = await runLesson(one, toLessonCluster(host, signal), ui, options).finally(() => {
      events.push(...ui.events);
      return report?.write(renderLessonReport(events));
    });
    while (!signal.aborted && !isRead()) await pause(endIntervalMs);
    const ofRest = next && !signal.aborted ? await give(next, rest) : outcome;
    return outcome.type === 'done' ? ofRest : outcome;
  };
  return give(lesson, later);
}
