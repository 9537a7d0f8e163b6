/** The relay's part of `explore`: it records the commands that reach one endpoint, and springs a trap at one of them. */

import { CommandSplitter, type SplitCommand } from './command-splitter.ts';
import { fitsPattern } from './command-text.ts';
import type { Holdup } from './holdup.ts';
import { delay } from './leader-connection.ts';
import { isEmpty, type Outcome, type Verdict } from './reply-loss.ts';

/** A command, or a whole transaction, that has reached the endpoint. */
export interface SeenCommand {
  /** See `describeCommand`. */
  readonly text: string;
  /** True if it was sent before the recording began, and was still waiting for its reply. */
  wasWaiting: boolean;
  /** An `empty` reply is null or 0, or has nothing but these, as when a poll finds nothing. */
  reply: 'none' | 'empty' | 'value';
}

export interface Trap {
  /** `hang` and `cut` are the endpoint's faults. They begin just before the command, and last until it is healed. */
  readonly action: 'lost-request' | 'lost-reply' | 'hang' | 'cut';
  /** See `fitsPattern`. */
  readonly pattern: string;
  /** Counts from 1, among the requests that fit or, to lose a reply, among their replies of the kind `reply`. */
  readonly nth: number;
  readonly reply: SeenCommand['reply'];
}

export interface CommandRecording {
  readonly commands: readonly SeenCommand[];
  /** The different commands that came before the recording began. */
  readonly earlier: readonly string[];
}

/** A part of what a client has sent. Null bytes mean that the connection ends here. */
export interface Piece {
  readonly bytes: Buffer | null;
  /** Judges the reply to the last command in `bytes`. */
  readonly verdict?: Verdict;
}

interface WatchedAddress {
  readonly port: number;
  readonly holdup: Holdup;
  cut(): Promise<unknown>;
}

/** Later commands are not recorded. */
export const recordedCommandsMax = 10_000;
/** A client that sends nothing for this long has finished what it was doing. */
const quietMs = 5;
/** A client that polls is never quiet, so after this long it is enough that all commands are answered. */
const pollingMsMax = 50;
const answersMsMax = 2000;
const checkIntervalMs = 2;
const handshake = /^(AUTH|HELLO|SELECT|CLIENT|INFO)\b/;

export class CommandWatch {
  readonly #address: WatchedAddress;
  readonly #commands: SeenCommand[] = [];
  readonly #earlier = new Set<string>();
  /** The commands without a reply, each with true if it may block. */
  readonly #unanswered = new Map<SeenCommand, boolean>();
  readonly #hit = Promise.withResolvers<string | null>();
  #phase: 'before' | 'recording' | 'hit' | 'after' = 'before';
  #trap: Trap | null = null;
  #fitCount = 0;
  #isConnecting = true;
  #activeAtMs = performance.now();

  constructor(address: WatchedAddress) {
    this.#address = address;
  }

  /** Resolves with the command at which the trap has sprung, or with null if the recording ended first. */
  get hit(): Promise<string | null> {
    return this.#hit.promise;
  }

  /** Waits until the endpoint is quiet, and tells whether a handshake has gone on since the last call. */
  async isConnecting(): Promise<boolean> {
    await this.untilQuiet();
    const isConnecting = this.#isConnecting;
    this.#isConnecting = false;
    return isConnecting;
  }

  begin(trap: Trap | null): void {
    this.#trap = trap;
    this.#phase = 'recording';
    for (const command of this.#unanswered.keys()) {
      command.wasWaiting = true;
      this.#record(command);
    }
  }

  /** Goes on for `lingerMs`, or until the trap springs, for commands that the application sends in the background. */
  async end(lingerMs: number): Promise<CommandRecording> {
    await Promise.race([this.hit, delay(lingerMs).then(() => this.untilQuiet())]);
    if (this.#phase !== 'hit') this.close();
    return { commands: this.#commands, earlier: [...this.#earlier] };
  }

  close(): void {
    this.#phase = 'after';
    this.#hit.resolve(null);
  }

  async untilQuiet(): Promise<void> {
    const beganMs = performance.now();
    for (let nowMs = beganMs; nowMs - beganMs < answersMsMax; nowMs = performance.now()) {
      const isQuiet = nowMs - Math.max(beganMs, this.#activeAtMs) >= quietMs;
      const isAnswered = this.#unanswered.values().every((mayBlock) => mayBlock);
      if (isAnswered && (isQuiet || nowMs - beganMs >= pollingMsMax)) return;
      await delay(checkIntervalMs);
    }
  }

  /** `split` makes the pieces one by one, so that a fault begins after the piece before it has been passed on. */
  watchConnection(): { split(chunk: Buffer): Iterable<Piece>; close(): void } {
    const splitter = new CommandSplitter(this.#address.port);
    const own = new Set<SeenCommand>();
    let isOpen = true;
    this.#isConnecting = true;
    return {
      split: (chunk) =>
        Iterator.from(isOpen ? splitter.split(chunk) : []).map(({ bytes, command }) =>
          bytes && command ? this.#see(command, bytes, own) : { bytes },
        ),
      close: () => {
        isOpen = false;
        for (const command of own) this.#unanswered.delete(command);
      },
    };
  }

  #see({ text, mayBlock }: SplitCommand, bytes: Buffer, own: Set<SeenCommand>): Piece {
    const command: SeenCommand = { text, wasWaiting: false, reply: 'none' };
    this.#activeAtMs = performance.now();
    this.#isConnecting ||= handshake.test(text);
    this.#record(command);
    const action = this.#trap?.action;
    if (action !== 'lost-reply' && this.#springs(command)) {
      this.#hit.resolve(text);
      if (action === 'lost-request') return { bytes: null };
      if (action === 'hang') this.#address.holdup.hang();
      else void this.#address.cut();
    }
    own.add(command);
    this.#unanswered.set(command, mayBlock);
    const verdict: Verdict = (readOutcome) => {
      own.delete(command);
      this.#unanswered.delete(command);
      this.#activeAtMs = performance.now();
      if (this.#phase !== 'recording') return null;
      command.reply = hasNothing(text, readOutcome()) ? 'empty' : 'value';
      const isAimed = this.#trap?.action === 'lost-reply' && this.#trap.reply === command.reply;
      return isAimed && this.#springs(command) ? () => this.#hit.resolve(text) : null;
    };
    return { bytes, verdict };
  }

  #record(command: SeenCommand): void {
    if (this.#phase === 'before' && this.#earlier.size < recordedCommandsMax)
      this.#earlier.add(command.text);
    if (this.#phase === 'recording' && this.#commands.length < recordedCommandsMax)
      this.#commands.push(command);
  }

  #springs({ text }: SeenCommand): boolean {
    const trap = this.#trap;
    if (this.#phase !== 'recording' || !trap || !fitsPattern(text, trap.pattern)) return false;
    this.#fitCount += 1;
    if (this.#fitCount === trap.nth) this.#phase = 'hit';
    return this.#fitCount === trap.nth;
  }
}

function hasNothing(text: string, outcome: Outcome): boolean {
  if (typeof outcome === 'string') return outcome === 'null' || outcome === 'zero';
  return isEmpty(text.toLowerCase(), outcome) || outcome.every((item) => hasNothing('', item));
}
