/**
 * Throws on a Node that is too old for `program`. Old versions of Node must be able to parse this file. tools/bundle.mjs
 * copies the function's text into the library's entry points, so it must not use anything outside itself.
 */
export function checkNode(program) {
  const majorMin = 26;
  const { node } = process.versions;
  if (Number.parseInt(node, 10) < majorMin)
    throw new Error(`${program}: Node ${node} is too old; install Node ${majorMin} or later`);
}
