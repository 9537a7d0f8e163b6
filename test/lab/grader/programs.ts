/** Small programs that speak the lab's protocol. */

/**
 * Returns the command line of a follower that does nothing. `code` runs before each answer. It can
 * use `count`, the number of inputs so far, and `done`, the body of the answer.
 */
export function idleNode(code: string): string[] {
  const program = `let count = 0;
    readline.createInterface({ input: process.stdin }).on('line', (line) => {
      const { dest } = JSON.parse(line);
      const done = { type: 'Done', role: 'follower', currentTerm: 0, commitIndex: 0, lastApplied: 0, electionTimerMs: 200 };
      count += 1;
      ${code};
      console.log(JSON.stringify({ src: dest, dest: 'lab', body: done }));
    });`;
  return [process.execPath, '-e', program];
}
