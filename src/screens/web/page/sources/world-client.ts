/** A client of a simulated node: sends commands as one connection to a real node would. */

import {
  type ByteString,
  errorReply,
  escapeByte,
  okReply,
  type Reply,
  thrownMessage,
} from '../../../../core/base/index.ts';
import { type Connect, readModes } from '../../../../core/control/index.ts';
import type { RequestOptions, World, WorldRequest } from '../../../../engines/world/index.ts';

type Request = Pick<WorldRequest, 'reply'>;
type Commands = readonly (readonly ByteString[])[];

const lacks = (what: string) => errorReply(`ERR the simulated cluster has ${what}`);

/**
 * The simulation has no connections, so RAFT READS and RAFT SESSION become options of the requests that follow. It
 * refuses MULTI and SELECT, and then, like a real node, the commands that were meant for them.
 */
class WorldClient {
  #reads: RequestOptions = {};
  #session: RequestOptions = {};
  #isInRefusedMulti = false;
  #isInRefusedDatabase = false;

  request(world: World, node: string, words: readonly ByteString[]): Request {
    const reply = this.#contextReply(words) ?? this.#optionReply(words);
    if (reply) return { reply };
    const options = { ...this.#reads, ...this.#session };
    this.#session = {};
    return world.request(node, words.map(quoted).join(' '), options);
  }

  #contextReply([command = '', database]: readonly ByteString[]): Reply | null {
    const name = command.toLowerCase();
    if (name === 'reset') {
      [this.#reads, this.#session] = [{}, {}];
      [this.#isInRefusedMulti, this.#isInRefusedDatabase] = [false, false];
      return { type: 'simple', text: 'RESET' };
    }
    if (name === 'multi' || this.#isInRefusedMulti) return this.#replyInMulti(name);
    if (name === 'select') this.#isInRefusedDatabase = database !== '0';
    if (this.#isInRefusedDatabase) return lacks('only database 0; type SELECT 0 to go on');
    if (name === 'select') return okReply;
    return ['watch', 'unwatch', 'exec', 'discard'].includes(name) ? lacks('no transactions') : null;
  }

  #replyInMulti(name: string): Reply {
    this.#isInRefusedMulti = name !== 'exec' && name !== 'discard';
    if (name === 'discard') return okReply;
    return lacks(`no transactions; ${name === 'exec' ? 'nothing ran' : 'type DISCARD to go on'}`);
  }

  #optionReply(words: readonly ByteString[]): Reply | null {
    const [, , first = '', serial = ''] = words;
    const name = words.slice(0, 2).join(' ').toLowerCase();
    if (name === 'raft reads' && words.length === 3) {
      const reads = readModes.find((mode) => mode === first.toLowerCase());
      if (reads) this.#reads = { reads };
      return reads ? okReply : errorReply(`ERR the mode must be one of ${readModes.join(', ')}`);
    }
    if (name !== 'raft session' || words.length !== 4) return null;
    // The simulation refuses the next command too, if the serial is wrong.
    this.#session = { session: { id: first, serial: Number(serial) } };
    return /^\d{1,15}$/.test(serial)
      ? okReply
      : errorReply('ERR the serial must be a whole number');
  }
}

/**
 * Sends the commands, and returns a function that polls for the replies: null until all have arrived.
 * @throws {LetoError} as `World.request` does
 */
export function requestAll(
  world: World,
  node: string,
  commands: Commands,
  client = new WorldClient(),
): () => Reply[] | null {
  const requests = commands.map((words) => client.request(world, node, words));
  return () => {
    const replies = requests.flatMap(({ reply }) => reply ?? []);
    return replies.length === requests.length ? replies : null;
  };
}

/** Sends a typed line with `request`, and resolves once it is answered or its simulation is gone. */
type SendLine = (node: string, line: string, request: typeof requestAll) => Promise<unknown>;

export function worldConnector(sendLine: SendLine): Connect {
  return (node, listener) => {
    const client = new WorldClient();
    let isOpen = true;
    let earlier = Promise.resolve();
    const lose = (why: string) => {
      if (isOpen) listener.onLost(why, true);
      isOpen = false;
    };
    const ask = async (line: string) => {
      let arrived: ReturnType<typeof requestAll> = () => null;
      await sendLine(node, line, (world, to, commands) => {
        arrived = requestAll(world, to, commands, client);
        return arrived;
      });
      return arrived() ?? 'a new cluster has taken the place of this one';
    };
    return {
      send: ({ text }) => {
        const asked = ask(text).catch(thrownMessage);
        earlier = earlier.then(async () => {
          const replies = await asked;
          if (typeof replies === 'string') lose(replies);
          else if (isOpen)
            listener.onArrivals(replies.map((one) => ({ kind: 'answer', reply: told(one) })));
        });
      },
      close: () => {
        isOpen = false;
      },
    };
  };
}

/** The simulation answers a command such as BLPOP at once, and `(nil)` would claim that its time ran out. */
function told(reply: Reply): Reply {
  return reply.type === 'null' && reply.wait ? lacks('no data for this, and cannot wait') : reply;
}

/** Quotes and escapes an argument, because `World.request` accepts arbitrary bytes only in a quoted line. */
function quoted(word: ByteString): string {
  return `"${word.replace(/[^ -~]|["\\]/g, escapeByte)}"`;
}
