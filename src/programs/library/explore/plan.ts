/** Decides which runs an exploration has, from the commands of a run without a fault. Pure. */

import { badOption } from '../../../core/base/index.ts';
import { findCommand } from '../../../core/kv/index.ts';
import {
  type CommandRecording,
  fetchesItems,
  fitsPattern,
  isPreparation,
  type SeenCommand,
  type Trap,
  widenPattern,
} from '../../../engines/cluster/index.ts';

export const faultNames = ['lost-request', 'lost-reply', 'demotion', 'outage', 'hang'] as const;

/** A fault of `explore`. */
export type FaultName = (typeof faultNames)[number];

/** Where one run has its fault. */
export interface Target extends Omit<Trap, 'action'> {
  readonly fault: FaultName;
}

export interface PlannedRun {
  readonly fault: FaultName;
  /** The index of the recorded command. */
  readonly at: number;
}

/** Between two writes, later polls of the same key meet the same state, so they get no runs. */
const pollsMax = 2;

const trapActions: Record<FaultName, Trap['action']> = {
  'lost-request': 'lost-request',
  'lost-reply': 'lost-reply',
  // The command waits while its node hands over the leadership.
  demotion: 'hang',
  outage: 'cut',
  hang: 'hang',
};

export class Plan {
  readonly runs: readonly PlannedRun[];
  readonly #commands: readonly SeenCommand[];
  /** For each command, what it looks like in any run. */
  #patterns: readonly string[];

  constructor(commands: readonly SeenCommand[], faults: readonly FaultName[]) {
    this.#commands = commands;
    this.#patterns = commands.map(({ text }) => text);
    const polls = new Map<string, number>();
    const runs = commands.flatMap((command, at) => {
      if (isPoll(command)) polls.set(command.text, (polls.get(command.text) ?? 0) + 1);
      else polls.clear();
      if ((polls.get(command.text) ?? 0) > pollsMax) return [];
      return faults.filter((fault) => canHit(fault, command)).map((fault) => ({ fault, at }));
    });
    // Restarted nodes are slow until V8 has compiled their code again.
    this.runs = runs.sort((a, b) => Number(a.fault === 'outage') - Number(b.fault === 'outage'));
  }

  targetOf({ fault, at }: PlannedRun): Target {
    const pattern = this.#patterns[at] ?? '';
    const reply = fault === 'lost-reply' ? (this.#commands[at]?.reply ?? 'value') : 'value';
    const counts = (other: SeenCommand) =>
      fitsPattern(other.text, pattern) &&
      (fault === 'lost-reply' ? other.reply === reply : !other.wasWaiting);
    return { fault, pattern, nth: this.#commands.slice(0, at + 1).filter(counts).length, reply };
  }

  /**
   * Takes the recording of a run whose fault has missed. If a new command has taken the place of a recorded one, the parts
   * in which they differ are random. Returns true if it has found such a part.
   */
  learnRandomParts({ commands }: CommandRecording): boolean {
    const texts = [...new Set(commands.map(({ text }) => text))];
    const before = this.#patterns;
    const unknown = texts.filter(
      (text) => !this.#commands.some((one) => fitsPattern(text, one.text)),
    );
    const widen = (pattern: string) =>
      texts.some((text) => fitsPattern(text, pattern)) ? pattern : widenPattern(pattern, unknown);
    this.#patterns = before.map(widen);
    return this.#patterns.some((pattern, at) => pattern !== before[at]);
  }
}

/**
 * True if timing explains why a fault has missed: its command came, but less often or earlier, or it is one that clients
 * send by themselves, such as PING.
 */
export function dependsOnTiming(
  { pattern }: Target,
  { commands, earlier }: CommandRecording,
): boolean {
  const texts = [...commands.map(({ text }) => text), ...earlier];
  return isUpkeep(pattern) || texts.some((text) => fitsPattern(text, pattern));
}

export function toTrap({ fault, ...place }: Target): Trap {
  return { action: trapActions[fault], ...place };
}

/** Returns the value of the option `only` for a target, as in `lost-reply SET mutex:stock #1`. */
export function formatTarget({ fault, pattern, nth, reply }: Target): string {
  return `${fault} ${pattern} #${nth}${reply === 'empty' ? ' empty' : ''}`;
}

/** @throws {LetoError} LETO_BAD_OPTION */
export function parseTarget(only: string): Target {
  const [, name, pattern = '', nth, empty] = /^(\S+) (.+) #([1-9]\d*)( empty)?$/.exec(only) ?? [];
  const fault = faultNames.find((one) => one === name);
  if (fault) return { fault, pattern, nth: Number(nth), reply: empty ? 'empty' : 'value' };
  throw badOption("only must be copied from a failure, as in only: 'lost-reply SET stock #1'");
}

/** A command that was sent earlier can only lose its reply, and one that is still waiting has none. */
function canHit(fault: FaultName, { wasWaiting, reply }: SeenCommand): boolean {
  return fault === 'lost-reply' ? reply !== 'none' : !wasWaiting;
}

function isPoll({ text, reply }: SeenCommand): boolean {
  const name = nameIn(text);
  if (fetchesItems(name)) return reply !== 'value';
  return name === 'ping' || findCommand(name)?.kind === 'read';
}

function isUpkeep(text: string): boolean {
  return isPreparation(nameIn(text)) && !/^(MULTI|WATCH) /.test(text);
}

function nameIn(text: string): string {
  return text.split(' ', 1).join().toLowerCase();
}
