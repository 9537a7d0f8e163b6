/**
 * Notices a detour: the student does something that the step does not ask for, so the picture may contradict the
 * step's text. stray-faults.ts answers the narrower question of whether the step can still finish.
 *
 * Commands are compared as they are typed on the screen (typed-command.ts), such as `:kill n1` or `:n1> set x 1`.
 */

import { shortened } from '../../core/base/index.ts';
import { hiddenText, shownClientLine } from '../../core/control/index.ts';
import { isBackgroundCommand } from '../picture/index.ts';
import type { LessonCluster, StudentAction } from './lesson-environment.ts';
import { typedHere } from './typed-command.ts';

const timeVerb = /^:(?:speed|step|run)\b/;
const linkVerb = /^:(?:isolate|partition|cut)\b/;
const clientCommand = /^(?:\$ |:(?:\d+ x )?\w+> )/;
const shownLengthMax = 40;

/** The maximum length of each list of the student's actions. */
const actionsMax = 1000;

export class DetourWatcher {
  /** True if Next leads from a detour back to the lesson, on a new cluster. */
  readonly undoesDetours: boolean;
  /** What to tell the student. Null while the cluster has only done what the steps describe. */
  notice: string | null = null;
  /** False as long as every command may have been another way of doing the step, such as a partition for `isolate`. */
  isStray = false;
  /** The commands that were taken for another way of doing the step. */
  #attempts: string[] = [];
  /** True if such a command was followed by the one that the step asks for, and so was one too many. */
  #hasSurplus = false;
  readonly #cluster: LessonCluster;
  readonly #unread: StudentAction[] = [];
  /** The commands that the steps have asked for. They are in the lesson's text, and so hold no secret. */
  readonly #published = new Set<string>();

  constructor(cluster: LessonCluster, undoesDetours: boolean) {
    this.#cluster = cluster;
    this.undoesDetours = undoesDetours;
  }

  get needsUndoing(): boolean {
    return this.undoesDetours && this.notice !== null;
  }

  /** True if the step must neither play nor show its answer on this cluster. */
  get stopsStep(): boolean {
    return this.undoesDetours && this.isStray;
  }

  /**
   * Compares the student's new commands with those that the step still asks for, and keeps them for `takeActions`.
   * Returns true if it has withheld one that changes nothing, and that the step would take for an attempt.
   */
  watch(asked: readonly string[], controlsTime: boolean): boolean {
    let hasWithheld = false;
    for (const command of asked) this.#published.add(withoutNode(command));
    for (const action of this.#cluster.takeStudentActions()) {
      const command = typedHere(action.command, this.#cluster.view());
      const isUnasked = action.reply === null && !isAmong(command, asked);
      if (isUnasked && this.undoesDetours && isIdle(command, controlsTime)) hasWithheld = true;
      else this.#keep(this.#published.has(withoutNode(command)) ? action : withoutSecrets(action));
      if (action.reply === null && action.stage !== 'done' && this.#matters(command, controlsTime))
        this.#follow(command, asked);
    }
    return hasWithheld;
  }

  /** Returns what `watch` has seen since the last call, also while the previous step showed its answer. */
  takeActions(): readonly StudentAction[] {
    return this.#unread.splice(0);
  }

  forget(): void {
    this.notice = null;
    this.isStray = false;
    this.#attempts = [];
    this.#hasSurplus = false;
  }

  /** Called when the student has reached the step's goal. What led there is no detour. */
  accept(): void {
    if (!this.#hasSurplus) this.forget();
  }

  /** A lesson that lets time run cannot describe the exact logs. Older ones may also invite stopping the clock. */
  #matters(command: string, controlsTime: boolean): boolean {
    if (isIdle(command, controlsTime)) return false;
    if (controlsTime) return true;
    return timeVerb.test(command) ? this.undoesDetours : !clientCommand.test(command);
  }

  #keep(action: StudentAction): void {
    if (action.stage !== 'begun' && this.#unread.length < actionsMax) this.#unread.push(action);
  }

  #follow(command: string, asked: readonly string[]): void {
    if (isAmong(command, asked)) {
      this.#hasSurplus ||= this.#attempts.some((attempt) => mayStandFor(attempt, command));
      return;
    }
    const isStray = !asked.some((one) => mayStandFor(command, one));
    if (!isStray && this.#attempts.length < actionsMax) this.#attempts.push(command);
    if (this.notice === null || (isStray && !this.isStray))
      this.notice = `${causeOf(command)}, so the picture may not match the text.`;
    this.isStray ||= isStray;
  }
}

function withoutNode(command: string): string {
  return command.replace(clientCommand, '').toLowerCase();
}

/**
 * A lesson shows the student's commands and replies to its viewers, and keeps them in its report. The reply to a command
 * with secrets may quote them, or list the hashes of passwords, so only OK or the code of an error remains.
 */
function withoutSecrets(action: StudentAction): StudentAction {
  const command = shownClientLine(action.command);
  if (command === action.command) return action;
  const { reply } = action;
  if (reply === null || reply === 'OK') return { ...action, command };
  const [code = ''] = /^\(error\) [A-Z]+ /.exec(reply) ?? [];
  return { ...action, command, reply: code + hiddenText };
}

/** True for a command that leaves the cluster as it is. */
function isIdle(command: string, controlsTime: boolean): boolean {
  return /^:record\b/.test(command) || command === `:speed ${controlsTime ? 0 : 1}`;
}

function isAmong(command: string, asked: readonly string[]): boolean {
  return asked.some((one) => one.toLowerCase() === command.toLowerCase());
}

function mayStandFor(command: string, asked: string): boolean {
  if (isBackgroundCommand(command)) return false;
  if ([linkVerb, clientCommand].some((kind) => kind.test(command) && kind.test(asked))) return true;
  const [verb, askedVerb = ''] = [command, asked].map((one) => one.split(' ')[0]);
  return verb === askedVerb || (verb === ':undo' && /^:(?:heal|restart|resume)$/.test(askedVerb));
}

function causeOf(command: string): string {
  if (command === ':speed 0') return 'You stopped the clock';
  if (timeVerb.test(command)) return 'Time has moved on';
  if (isBackgroundCommand(command)) return 'You started background writes';
  if (clientCommand.test(command)) return 'You sent a command of your own';
  return `You ran "${shortened(command.slice(1), shownLengthMax)}"`;
}
