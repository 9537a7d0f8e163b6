/** A client of a simulated node: sends several commands as one connection to a real node would. */

import { type ByteString, escapeByte } from '../../../../core/base/index.ts';
import type { RequestOptions, World, WorldRequest } from '../../../../engines/world/index.ts';

type Request = Pick<WorldRequest, 'reply'>;

/**
 * Sends the commands, and returns a function that polls for the replies: null until all have arrived. The simulation
 * has no connections, so RAFT READS and RAFT SESSION become options of the requests that follow.
 * @throws {LetoError} as `World.request` does
 */
export function requestAll(
  world: World,
  node: string,
  commands: readonly (readonly ByteString[])[],
): () => NonNullable<Request['reply']>[] | null {
  let reads: RequestOptions = {};
  let session: RequestOptions = {};
  const requests = commands.map((words): Request => {
    const [, , first = '', serial] = words;
    const name = words.slice(0, 2).join(' ').toLowerCase();
    if (name === 'raft reads' && words.length === 3) {
      reads = { reads: first.toLowerCase() as NonNullable<RequestOptions['reads']> };
    } else if (name === 'raft session' && words.length === 4) {
      session = { session: { id: first, serial: Number(serial) } };
    } else {
      const options = { ...reads, ...session };
      session = {};
      return world.request(node, words.map(quoted).join(' '), options);
    }
    return { reply: { type: 'simple', text: 'OK' } };
  });
  return () => {
    const replies = requests.flatMap(({ reply }) => reply ?? []);
    return replies.length === requests.length ? replies : null;
  };
}

/** Quotes and escapes an argument, because `World.request` accepts arbitrary bytes only in a quoted line. */
function quoted(word: ByteString): string {
  return `"${word.replace(/[^ -~]|["\\]/g, escapeByte)}"`;
}
