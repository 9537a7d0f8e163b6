/**
 * Buffers stderr while the UI owns the terminal, so that Node warnings (including those from worker threads) and
 * library output do not corrupt the screen. The buffer is flushed when the terminal is restored.
 */

/** The most stderr output to buffer. Any more is dropped, because the first error is the informative one. */
const heldBytesMax = 64 * 1024;

/** Buffers writes to the stream. Returns a function that flushes the buffer and restores normal writing. */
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
