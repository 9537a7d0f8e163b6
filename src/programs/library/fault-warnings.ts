/** Warns when `loseNextReply` cannot hit, or has not hit, what a test probably meant. That test could pass untested. */

import { type ClientAccess, leaderOf } from '../../core/control/index.js';
import type { Aim, Board, FaultEnd } from '../../engines/cluster/index.js';
import { itemsIn } from '../../node/client/index.js';
import { answerMsMax, withConnection } from './node-connection.js';

/** How many connections of `client()` are remembered. A hit may be reported after its connection has closed. */
const ownPortsMax = 1000;

export class FaultWarnings {
  readonly #board: Board;
  readonly #access: ClientAccess;
  readonly #knownNames = new Set<string>();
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

  checkHit(
    aim: Aim,
    [name = 'a command']: string[],
    { foundNothing, clientPort = 0 }: FaultEnd,
  ): void {
    if (aim.commands === null && this.#ownPorts.has(clientPort))
      warn(
        `hit ${name} from cluster.client(), so no reply was lost for a client of primaryUrl; ` +
          "name the command that you mean, as in loseNextReply({ command: 'incrby', key: 'balance' })",
      );
    else if (foundNothing)
      warn(
        `hit ${name}, which had found nothing, so no item was lost; add the item before the consumer ` +
          "asks for one, or name a blocking command, as in loseNextReply({ command: 'brpop' })",
      );
  }

  /** Asks a node, because the commands of a real Redis depend on its version. A node that cannot answer is ignored. */
  async checkNames({ commands }: Aim): Promise<void> {
    const names = commands?.filter((name) => !this.#knownNames.has(name)) ?? [];
    const { view, isClosing } = this.#board;
    const running = view.nodes.filter(({ state }) => state === 'running');
    // A follower is preferred, because a test may count the leader's connections or commands.
    const node = running.find((one) => one !== leaderOf(view)) ?? running[0];
    if (names.length === 0 || !node || isClosing) return;
    const details = await withConnection(node, this.#access, answerMsMax, (ask) =>
      ask('command', 'info', ...names),
    ).then(itemsIn, () => null);
    for (const [at, name] of details ? names.entries() : []) {
      // COMMAND INFO also knows subcommands, such as `client|list`, but a fault compares only the first word.
      if (details?.[at]?.type === 'array' && !name.includes('|')) this.#knownNames.add(name);
      else warn(`can never hit ${JSON.stringify(name)}, because the cluster has no such command`);
    }
  }
}

function warn(problem: string): void {
  process.emitWarning(`loseNextReply() ${problem}`, 'LetoWarning');
}
