/** Finds out whether `loseNextReply` cannot hit, or has not hit, what a test meant. That test would pass untested. */

import { type ClientAccess, isSupported, leaderOf } from '../../core/control/index.ts';
import { findCommand } from '../../core/kv/index.ts';
import {
  type Aim,
  type Board,
  type ClientSettings,
  type FaultEnd,
  namesBlockingCommand,
} from '../../engines/cluster/index.ts';
import { itemsIn, type RespReply, stringIn } from '../../node/client/index.ts';
import { answerMsMax, withConnection } from './node-connection.ts';

type CommandKind = 'unknown' | 'read' | 'other';

const howToAim =
  "name the command that you mean, as in loseNextReply({ command: 'incrby', key: 'balance' })";
const howToLoseItem = "to lose a consumer's item, pass its command and consumer: true";
const howToWait = `arm the fault once the command can succeed, or, ${howToLoseItem}`;

/** Each method resolves with what is wrong, in words that follow "loseNextReply() at <place>", or with null. */
export class MissedFaults {
  readonly #board: Board;
  readonly #access: ClientAccess;
  readonly #followingPort: number;
  readonly #kinds = new Map<string, CommandKind>();

  constructor(
    board: Board,
    { access, followingPort }: Pick<ClientSettings, 'access' | 'followingPort'>,
  ) {
    this.#board = board;
    this.#access = access;
    this.#followingPort = followingPort;
  }

  async checkNames({ commands }: Aim): Promise<string | null> {
    const names = commands ?? [];
    if (names.length === 1 && names[0] === 'multi')
      return "can never hit multi, because a transaction takes effect at its end; name 'exec'";
    await this.#learn(names);
    const unknown = names.find((one) => this.#kinds.get(one) === 'unknown');
    if (unknown === undefined) return null;
    return `can never hit ${JSON.stringify(unknown)}, because the cluster has no such command`;
  }

  async checkEnd(
    aim: Aim,
    { hit, didNothing, missedWaiting, port }: FaultEnd,
  ): Promise<string | null> {
    if (!Array.isArray(hit)) {
      const name = aim.commands?.join(' or ') ?? 'command';
      const key = aim.key === null ? '' : ` on the key ${JSON.stringify(aim.key)}`;
      const advice = namesBlockingCommand(aim) && !aim.consumer ? `; ${howToLoseItem}` : '';
      return `lost no reply: no ${name}${key} took effect before the cluster was ${hit}${advice}`;
    }
    if (missedWaiting) return `passed over a command that was already waiting; ${howToLoseItem}`;
    const [name = ''] = hit;
    if (aim.commands === null && port === this.#followingPort)
      return `hit ${name} from cluster.client(), not a client of primaryUrl; ${howToAim}`;
    if (didNothing) return `hit ${name}, which found no item or changed nothing; ${howToWait}`;
    if (aim.commands !== null) return null;
    await this.#learn([name]);
    return this.#kinds.get(name) === 'read' ? `hit ${name}, which only reads; ${howToAim}` : null;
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
