/**
 * The fault of `loseNextReply`: a command takes effect, and its connection closes without an answer. This file decides
 * which reply is lost. The relay shows it the commands, and closes the connection.
 */

/** Which commands a fault may hit. */
export interface Aim {
  /** Names in lower case. Null allows every command but those that only prepare others. */
  readonly commands: readonly string[] | null;
  readonly key: string | null;
  /** The only port of the relay at which the fault hits. */
  readonly port?: number;
  /** Also hits a blocking command that already waits, and passes over empty replies. */
  readonly consumer?: boolean;
}

/** A command on its way to a node. The functions are only called when a fault needs them. */
export interface SentCommand {
  /** In lower case. */
  readonly name: string;
  /** The port of the relay that it came to. */
  readonly port: number;
  args(): readonly string[];
  keys(): readonly string[];
}

/** As much of a reply as shows whether its command did anything. An array has the outcomes of its items. */
export type Outcome = 'error' | 'null' | 'zero' | 'value' | readonly Outcome[];

/** Call this once the connection has closed, to tell the test which command was hit. */
export type ReportHit = () => void;

/** Judges the reply to one command. Returns null if the reply may pass. */
export type Verdict = (readOutcome: () => Outcome) => ReportHit | null;

/** How a fault has ended. */
export interface FaultEnd {
  /** The name and arguments of the command that was hit, or what disarmed the fault. */
  readonly hit: string[] | 'reset' | 'closed';
  /** True if the command found no item to fetch, or if the condition of its write did not hold. */
  readonly didNothing?: boolean;
  /** True if a command that the fault names was already waiting, and got its item. */
  readonly missedWaiting?: boolean;
  /** The port of the relay that the command came to. */
  readonly port?: number;
}

interface AnsweredCommand {
  readonly command: SentCommand;
  readonly outcome: Outcome;
}

interface Fault {
  readonly aim: Aim;
  readonly owner: unknown;
  readonly end: (end: FaultEnd) => void;
  missedWaiting?: true;
}

/** What clients send by themselves, and what only prepares a write. Losing such a reply would test nothing. */
const preparation =
  /^(auth|hello|client|select|info|command|ping|readonly|raft|watch|unwatch|multi|discard|reset|quit)$/;

const blocking = /^(b[lr]pop|brpoplpush|blmove|b[lz]mpop|bzpop(min|max)|xread(group)?)$/;
/** The commands with which a consumer polls for an item. An empty reply of a script says nothing about its effect. */
const polling = /^([lrs]pop|rpoplpush|lmove|[lz]mpop|zpop(min|max))$/;

/** A fault cannot be aimed at the later commands of a longer transaction. */
const queuedMax = 100_000;

export class ReplyLoss {
  /** Oldest first. */
  readonly #faults = new Set<Fault>();

  get isArmed(): boolean {
    return this.#faults.size > 0;
  }

  arm(aim: Aim, owner: unknown = null): Promise<FaultEnd> {
    return new Promise((end) => this.#faults.add({ aim, owner, end }));
  }

  disarmAll(): void {
    for (const fault of this.#faults) fault.end({ hit: 'reset' });
    this.#faults.clear();
  }

  disarm(owner: unknown, why: 'reset' | 'closed'): void {
    for (const fault of this.#faults)
      if (fault.owner === owner && this.#faults.delete(fault)) fault.end({ hit: why });
  }

  /** Returns the function to call with each command of one connection. Its result is null for a reply that passes. */
  watchConnection(): (command: SentCommand) => Verdict | null {
    let queued: SentCommand[] | null = null;
    return (command) => {
      const transaction = queued;
      if (/^(exec|discard|reset)$/.test(command.name)) queued = null;
      else if (command.name === 'multi') queued ??= [];
      else if (queued && queued.length < queuedMax) queued.push(command);
      if (queued || !(this.isArmed || mayWait(command))) return null;
      if (transaction && command.name === 'exec')
        return this.#judgeTransaction(transaction, command);
      return this.#judge([command], (outcome) => [{ command, outcome }], mayWait(command));
    };
  }

  /** A queued command takes effect with EXEC, so a fault that is aimed at it loses the reply of EXEC. */
  #judgeTransaction(queued: readonly SentCommand[], end: SentCommand): Verdict | null {
    const exec = { ...end, keys: () => queued.flatMap((one) => one.keys()) };
    return this.#judge([...queued, exec], (outcome) => {
      const outcomes = typeof outcome === 'string' ? [] : outcome;
      const done = queued
        .map((command, at) => ({ command, outcome: outcomes[at] ?? 'error' }))
        .filter((one) => one.outcome !== 'error');
      return done.length > 0 ? [...done, { command: exec, outcome }] : [];
    });
  }

  /**
   * `split` pairs the `commands` with their parts of the reply. A fault that is armed later hits only if the command
   * `isWaiting` and the fault is for a consumer. Any other fault that names the command notes its miss.
   */
  #judge(
    commands: readonly SentCommand[],
    split: (outcome: Outcome) => readonly AnsweredCommand[],
    isWaiting = false,
  ): Verdict | null {
    const isAimedHere = ({ aim }: Fault) => commands.some((one) => fits(one, aim));
    const early = [...this.#faults].filter(isAimedHere);
    if (early.length === 0 && !isWaiting) return null;
    const counts = (fault: Fault) =>
      early.includes(fault) || (isWaiting && fault.aim.commands !== null && isAimedHere(fault));
    return (readOutcome) => {
      const faults = [...this.#faults].filter(counts);
      const answered = faults.length > 0 ? split(readOutcome()) : [];
      for (const fault of faults) {
        const one = answered.find((each) => isHit(each, fault.aim));
        if (!one) continue;
        if (early.includes(fault) || fault.aim.consumer) return this.#take(fault, endWith(one));
        if (!isEmpty(one.command.name, one.outcome)) fault.missedWaiting = true;
      }
      return null;
    };
  }

  #take(fault: Fault, end: FaultEnd): ReportHit {
    this.#faults.delete(fault);
    const { missedWaiting } = fault;
    return () => fault.end({ ...end, ...(missedWaiting && { missedWaiting }) });
  }
}

export function namesBlockingCommand({ commands }: Aim): boolean {
  return commands?.some((name) => blocking.test(name)) ?? false;
}

export function isPreparation(name: string): boolean {
  return preparation.test(name);
}

/** True for a command with which a consumer gets its next item. */
export function fetchesItems(name: string): boolean {
  return blocking.test(name) || polling.test(name);
}

/** True for a command whose reply may have to wait for another client. It is not parsed, as a newer Redis has more options. */
export function mayWait({ name, args }: SentCommand): boolean {
  if (!blocking.test(name)) return false;
  return !name.startsWith('xread') || args().some((arg) => /^block$/i.test(arg));
}

/** A fault for a consumer is meant to lose an item, so a reply without one does not use it up. */
function isHit(answered: AnsweredCommand, aim: Aim): boolean {
  const { command, outcome } = answered;
  if (outcome === 'error' || !fits(command, aim)) return false;
  return !(aim.consumer && isEmpty(command.name, outcome));
}

function endWith(answered: AnsweredCommand): FaultEnd {
  const { name, args, port } = answered.command;
  const didNothing = hasFoundNothing(answered) || hasFailedCondition(answered);
  return { hit: [name, ...args()], didNothing, port };
}

function hasFailedCondition({ command: { name, args }, outcome }: AnsweredCommand): boolean {
  if (name !== 'set') return name.endsWith('nx') && outcome === 'zero';
  if (outcome !== 'null') return false;
  // With GET, null is the old value of a key that has now been set.
  const options = args().slice(2);
  return !options.some((option) => /^get$/i.test(option));
}

function hasFoundNothing({ command: { name }, outcome }: AnsweredCommand): boolean {
  return fetchesItems(name) && isEmpty(name, outcome);
}

export function isEmpty(name: string, outcome: Outcome): boolean {
  if (typeof outcome === 'string') return outcome === 'null';
  if (!name.startsWith('xread')) return outcome.length === 0;
  // Each stream's name is followed by the list of its entries. ioredis flattens these pairs in RESP3.
  const isWrapped = typeof outcome[0] !== 'string';
  return (isWrapped ? outcome.flat() : outcome).every(
    (part) => part === 'value' || part.length === 0,
  );
}

function fits(command: SentCommand, { commands, key, port = command.port }: Aim): boolean {
  const isNamed = commands ? commands.includes(command.name) : !isPreparation(command.name);
  return isNamed && port === command.port && (key === null || command.keys().includes(key));
}
