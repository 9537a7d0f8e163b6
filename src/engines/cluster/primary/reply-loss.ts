/**
 * The fault of `loseNextReply`: a command takes effect, and its connection closes without an answer. This file decides
 * which reply is lost. Its users see the commands and close the connections: the relay, and the library's client.
 */

/** Which commands a fault may hit. */
export interface Aim {
  /** Names in lower case. Null allows every command but those that only prepare others. */
  readonly commands: readonly string[] | null;
  readonly key: string | null;
}

/** A command on its way to a node. The functions are only called while a fault is armed. */
export interface SentCommand {
  /** In lower case. */
  readonly name: string;
  args(): readonly string[];
  keys(): readonly string[];
}

/** As much of a reply as shows whether its command was refused. An array has the outcomes of its items. */
export type Outcome = 'error' | 'null' | 'value' | readonly Outcome[];

/** Call this once the connection has closed, to tell the test which command was hit. */
export type ReportHit = () => void;

/** Judges the reply to one command. Returns null if the reply may pass. */
export type Verdict = (outcome: Outcome) => ReportHit | null;

/** The name and arguments of the command that a fault has hit, or what disarmed it. */
export type FaultEnd = string[] | 'reset' | 'closed';

/** Arms faults, in this thread or in the relay's. */
export interface ReplyFaults {
  arm(aim: Aim): Promise<FaultEnd>;
  disarmAll(): void;
  /** Disarms the faults that were armed through this object. */
  close(): void;
}

interface Fault {
  readonly aim: Aim;
  readonly owner: unknown;
  readonly end: (hit: FaultEnd) => void;
}

/** What clients send by themselves, and what only prepares a write. Losing such a reply would test nothing. */
const preparation =
  /^(auth|hello|client|select|info|command|ping|readonly|raft|watch|unwatch|multi|discard|reset|quit)$/;

/** A fault cannot be aimed at the later commands of a longer transaction. */
const queuedMax = 100_000;

export class ReplyLoss implements ReplyFaults {
  /** Oldest first. */
  readonly #faults = new Set<Fault>();

  get isArmed(): boolean {
    return this.#faults.size > 0;
  }

  arm(aim: Aim, owner: unknown = null): Promise<FaultEnd> {
    return new Promise((end) => this.#faults.add({ aim, owner, end }));
  }

  disarmAll(): void {
    for (const fault of this.#faults) fault.end('reset');
    this.#faults.clear();
  }

  close(owner: unknown = null): void {
    for (const fault of this.#faults)
      if (fault.owner === owner && this.#faults.delete(fault)) fault.end('closed');
  }

  /** Returns the function to call with each command of one connection. Its result is null for a reply that passes. */
  watchConnection(): (command: SentCommand) => Verdict | null {
    let queued: SentCommand[] | null = null;
    return (command) => {
      const transaction = queued;
      if (/^(exec|discard|reset)$/.test(command.name)) queued = null;
      else if (command.name === 'multi') queued ??= [];
      else if (queued && queued.length < queuedMax) queued.push(command);
      if (queued || !this.isArmed) return null;
      if (transaction && command.name === 'exec') return this.#judgeTransaction(transaction);
      return this.#judge([command], (outcome) => (outcome === 'error' ? [] : [command]));
    };
  }

  /** Uses up the oldest fault, for a command that cannot be read. */
  takeUnseen(): ReportHit | null {
    const [fault] = this.#faults;
    return fault ? this.#take(fault, []) : null;
  }

  /** A queued command takes effect with EXEC, so a fault that is aimed at it loses the reply of EXEC. */
  #judgeTransaction(queued: readonly SentCommand[]): Verdict | null {
    const exec = { name: 'exec', args: () => [], keys: () => queued.flatMap((one) => one.keys()) };
    return this.#judge([...queued, exec], (outcome) => {
      const done = queued.filter((_, at) => Array.isArray(outcome) && outcome[at] !== 'error');
      return done.length > 0 ? [...done, exec] : [];
    });
  }

  /** `doneBy` returns those of the `commands` that have taken effect. Faults that are armed later do not count. */
  #judge(
    commands: readonly SentCommand[],
    doneBy: (outcome: Outcome) => readonly SentCommand[],
  ): Verdict | null {
    const faults = [...this.#faults].filter(({ aim }) => commands.some((one) => fits(one, aim)));
    if (faults.length === 0) return null;
    return (outcome) => {
      const done = doneBy(outcome);
      for (const fault of faults) {
        const hit = this.#faults.has(fault) && done.find((one) => fits(one, fault.aim));
        if (hit) return this.#take(fault, [hit.name, ...hit.args()]);
      }
      return null;
    };
  }

  #take(fault: Fault, words: string[]): ReportHit {
    this.#faults.delete(fault);
    return () => fault.end(words);
  }
}

function fits(command: SentCommand, { commands, key }: Aim): boolean {
  const isNamed = commands ? commands.includes(command.name) : !preparation.test(command.name);
  return isNamed && (key === null || command.keys().includes(key));
}
