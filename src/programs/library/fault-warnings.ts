/** Warns when `loseNextReply` cannot hit, or has not hit, what a test probably meant. That test could pass untested. */

import { type ClientAccess, isSupported, leaderOf } from '../../core/control/index.ts';
import { findCommand } from '../../core/kv/index.ts';
import {
  type Aim,
  type Board,
  type FaultEnd,
  namesBlockingCommand,
} from '../../engines/cluster/index.ts';
import { itemsIn, type RespReply, stringIn } from '../../node/client/index.ts';
import { answerMsMax, withConnection } from './node-connection.ts';

export interface ArmedFault {
  readonly aim: Aim;
  /** Where the user's code has called `loseNextReply`. A warning may appear during a later test. */
  readonly place: string;
}

type CommandKind = 'unknown' | 'read' | 'other';

const howToAim =
  "name the command that you mean, as in loseNextReply({ command: 'incrby', key: 'balance' })";
const howToLoseItem = "to lose a consumer's item, pass its command and consumer: true";
const howToWait = `arm the fault once the command can succeed, or, ${howToLoseItem}`;

/** How many connections of `client()` are remembered. A hit may be reported after its connection has closed. */
const ownPortsMax = 1000;

export class FaultWarnings {
  readonly #board: Board;
  readonly #access: ClientAccess;
  readonly #kinds = new Map<string, CommandKind>();
  /** The local ports of the connections from `client()` to the primary port, oldest first. */
  readonly #ownPorts = new Set<number>();

  constructor(board: Board, access: ClientAccess) {
    this.#board = board;
    this.#access = access;
  }

  addOwnPort(port: number): void {
    this.#ownPorts.add(port);
    const [oldest = 0] = this.#ownPorts;
    if (this.#ownPorts.size > ownPortsMax) this.#ownPorts.delete(oldest);
  }

  /** Warns of each name that no command has. */
  async checkNames({ aim, place }: ArmedFault): Promise<void> {
    const names = aim.commands ?? [];
    if (names.length === 1 && names[0] === 'multi')
      warn(
        place,
        "can never hit multi, because a transaction takes effect at its end; name 'exec'",
      );
    await this.#learn(names);
    for (const name of names.filter((one) => this.#kinds.get(one) === 'unknown'))
      warn(place, `can never hit ${JSON.stringify(name)}, because the cluster has no such command`);
  }

  async checkEnd({ aim, place }: ArmedFault, end: FaultEnd): Promise<void> {
    const { hit, didNothing, missedWaiting, clientPort = 0 } = end;
    // The caller may never look at the rejection of its promise.
    if (!Array.isArray(hit)) {
      const advice = namesBlockingCommand(aim) && !aim.consumer ? `; ${howToLoseItem}` : '';
      return warn(place, `lost no reply before the cluster was ${hit}${advice}`);
    }
    if (missedWaiting)
      return warn(place, `passed over a command that was already waiting; ${howToLoseItem}`);
    const [name = 'a command'] = hit;
    if (aim.commands === null && this.#ownPorts.has(clientPort))
      return warn(
        place,
        `hit ${name} from cluster.client(), not a client of primaryUrl; ${howToAim}`,
      );
    if (didNothing)
      return warn(place, `hit ${name}, which found no item or changed nothing; ${howToWait}`);
    if (aim.commands !== null || hit.length === 0) return;
    await this.#learn([name]);
    if (this.#kinds.get(name) === 'read') warn(place, `hit ${name}, which only reads; ${howToAim}`);
  }

  /**
   * Asks a node only if it must, because a test may watch MONITOR. A real Redis is always asked, since its commands depend
   * on its version. A node that cannot answer is ignored.
   */
  async #learn(wanted: readonly string[]): Promise<void> {
    const { view, isClosing } = this.#board;
    for (const name of wanted) {
      const kind = isSupported(view, 'raft') && ownKindOf(name);
      if (kind) this.#kinds.set(name, kind);
    }
    const names = wanted.filter((name) => !this.#kinds.has(name));
    const running = view.nodes.filter(({ state }) => state === 'running');
    // A follower is preferred, because a test may count the leader's connections or commands.
    const node = running.find((one) => one !== leaderOf(view)) ?? running[0];
    if (names.length === 0 || !node || isClosing) return;
    const details = await withConnection(node, this.#access, answerMsMax, (ask) =>
      ask('command', 'info', ...names),
    ).then(itemsIn, () => null);
    if (!details) return;
    for (const [at, name] of names.entries()) this.#kinds.set(name, kindOf(name, details[at]));
  }
}

/** Knows our commands for data, transactions and publishing. The table of the others is loaded only in a node's thread. */
function ownKindOf(name: string): CommandKind | null {
  if (['multi', 'exec', 'publish', 'spublish'].includes(name)) return 'other';
  const spec = findCommand(name);
  if (!spec || spec.internalTo) return null;
  return spec.kind === 'read' ? 'read' : 'other';
}

function kindOf(name: string, details: RespReply | undefined): CommandKind {
  const [, , flags] = itemsIn(details);
  // COMMAND INFO also knows subcommands, such as `client|list`, but a fault compares only the first word.
  if (!flags || name.includes('|')) return 'unknown';
  return itemsIn(flags).map(stringIn).includes('readonly') ? 'read' : 'other';
}

function warn(place: string, problem: string): void {
  process.emitWarning(`loseNextReply() at ${place} ${problem}`, 'LetoWarning');
}
