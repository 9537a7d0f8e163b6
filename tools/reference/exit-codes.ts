/** Generates the section on exit codes, with the error codes that lead to each. */

import { exitCodes } from '../../src/programs/cli/shell/exit-codes.ts';
import { errorExplanations } from './errors.ts';
import { table } from './markdown.ts';

const meanings: Readonly<Record<keyof typeof exitCodes, string>> = {
  done: 'Success. A cluster or node in the foreground also exits with 0 when a signal, `q` or `down` stops it.',
  failed:
    'Failure. Also: `check` found a history that is not linearizable or a node that crashed, `stress` found a ' +
    'difference, `stress` or `bench` was interrupted, or a lesson failed or was left before its end.',
  usage: 'Wrong usage: an unknown subcommand or option, or an invalid value.',
  notFound: 'The cluster or node does not exist.',
  timedOut:
    'Timeout; the operation may still take effect. Also: `up -d` left the cluster running although it was not ' +
    'ready, `check` reached no verdict, or a step of a lesson timed out.',
};

export function exitCodesSection(): string {
  const errors = errorExplanations();
  const errorsOf = (exitCode: number) =>
    errors.filter((error) => error.exitCode === exitCode).map(({ code }) => `\`${code}\``);
  const rows = Object.entries(exitCodes).map(([name, exitCode]) => [
    String(exitCode),
    meanings[name as keyof typeof exitCodes],
    exitCode === exitCodes.failed ? 'all others' : errorsOf(exitCode).join(', '),
  ]);
  return `## Exit codes

\`leto-cluster\` and \`leto\` use the same exit codes.

${table(['exit code', 'meaning', '[error codes](errors.md)'], rows)}

### Signals

- The first SIGINT or SIGTERM stops a cluster or node gracefully. The second forces it to stop. The third exits
  immediately with ${exitCodes.failed}, without waiting for the disks. If a disk hangs, the process is killed after 2 s,
  which a shell reports as 137. The first process of a container cannot be killed from inside, so use \`docker run --init\`.
- SIGHUP stops \`leto-cluster up\` in the same way, but makes a running \`leto\` [reload its settings](../operating/nodes.md#reload).
- If a signal interrupts a backup, an export, an import or \`leto -verify\`, the program deletes its partial files. It exits with 128
  plus the signal's number, which is 130 for Ctrl-C. If a disk hangs, the program is killed after 2 s.

### Lost output

When the reader of its output goes away, as in \`leto-cluster events -f | head\`, \`leto-cluster\` exits with ${exitCodes.done}. When the
output cannot be written because the disk is full, it exits with ${exitCodes.failed}. A \`leto\` node keeps running in both cases.
`;
}
