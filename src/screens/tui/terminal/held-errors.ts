/**
 * Keeps what is written to stderr off the screen of the UI: warnings of Node, also from the threads of nodes,
 * and whatever else a library prints. It is written when the screen is given back.
 */

/** Later output is dropped: the first of it says what went wrong. */
const heldBytesMax = 64 * 1024;

/** Holds back what is written to the stream. Returns a function that writes it, and holds back no more. */
export function holdErrors(stderr: Pick<NodeJS.WriteStream, 'write' | 'isTTY'>): () => void {
  if (!stderr.isTTY) return () => {};
  const { write } = stderr;
  const held: Buffer[] = [];
  let room = heldBytesMax;
  stderr.write = (chunk: string | Uint8Array, ...rest: unknown[]) => {
    const kept = Buffer.from(chunk).subarray(0, room);
    if (kept.length > 0) held.push(kept);
    room -= kept.length;
    const done = rest.at(-1);
    if (typeof done === 'function') process.nextTick(done);
    return true;
  };
  return () => {
    stderr.write = write;
    if (held.length > 0) stderr.write(Buffer.concat(held));
  };
}
