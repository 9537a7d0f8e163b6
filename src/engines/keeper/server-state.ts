/** Removes what a test has left on a real Redis server besides its keys. Redis replicates none of it. */

import { LetoError } from '../../core/base/index.ts';
import type { NodeId } from '../../core/control/index.ts';
import { fieldsIn, type RespReply, stringIn } from '../../node/client/index.ts';

type Ask = (commands: string[][]) => Promise<readonly RespReply[] | null>;

/** CONFIG GET lists the server's master, which is for the Sentinels to choose. */
const roleParameters: readonly string[] = ['replicaof', 'slaveof'];

const clearingCommands = [
  ['SCRIPT', 'FLUSH'],
  ['SLOWLOG', 'RESET'],
  ['LATENCY', 'RESET'],
  ['ACL', 'LOG', 'RESET'],
  ['CONFIG', 'RESETSTAT'],
];

/** All methods throw LETO_NODE_STATE if the server refuses a command, or closes the connection. */
export class ServerState {
  readonly #id: NodeId;
  readonly #ask: Ask;
  #firstConfig: ReadonlyMap<string, string> | null = null;

  constructor(id: NodeId, ask: Ask) {
    this.#id = id;
    this.#ask = ask;
  }

  /** Notes the configuration at the server's first start. A later start may load what a test has changed. */
  async noteConfig(): Promise<void> {
    this.#firstConfig ??= await this.#readConfig();
  }

  async restoreConfig(): Promise<void> {
    const config = await this.#readConfig();
    const changes = [...(this.#firstConfig ?? [])]
      .filter(([name, value]) => config.get(name) !== value && !roleParameters.includes(name))
      .map((parameter) => ['CONFIG', 'SET', ...parameter]);
    // In a failover, a Sentinel makes the server save its configuration, so a restart would bring the changes back.
    if (changes.length > 0) await this.#run([...changes, ['CONFIG', 'REWRITE']]);
  }

  async clear(): Promise<void> {
    await this.restoreConfig();
    await this.#run(clearingCommands);
  }

  async #readConfig(): Promise<ReadonlyMap<string, string>> {
    const [reply] = await this.#run([['CONFIG', 'GET', '*']]);
    return new Map([...fieldsIn(reply)].map(([name, value]) => [name, stringIn(value)]));
  }

  async #run(commands: string[][]): Promise<readonly RespReply[]> {
    const replies = await this.#ask(commands);
    const error = replies?.find((reply) => reply.type === 'error');
    if (replies && !error) return replies;
    throw new LetoError('LETO_NODE_STATE', error?.text ?? `${this.#id} does not answer`);
  }
}
