/** The subcommand `send`, a Redis client for machines that have none. */

import type { Command } from 'commander';
import { badOption, LetoError, thrownMessage, toUtf8 } from '../../../../core/base/index.ts';
import {
  clientLineText,
  isPasswordName,
  readSendLine,
  shownOption,
} from '../../../../core/control/index.ts';
import {
  ClientConnection,
  logIn,
  loginAdvice,
  permissionAdvice,
  type RespReply,
  tools,
} from '../../../../node/client/index.ts';
import { isFailure, lastReplyText, replyLines } from '../../../../screens/picture/index.ts';
import { exitCodes } from '../../shell/exit-codes.ts';
import { print, printError, printJson } from '../../shell/output.ts';
import { readWhole } from '../option-values.ts';
import { passwordAdvice } from '../usage-errors.ts';
import { type AccessFlags, addAccessOptions, findNodeAccess } from './node-access.ts';
import { type GlobalOptions, globalOptionsOf, withCluster } from './verb.ts';

interface SendFlags extends AccessFlags {
  readonly repeat: number;
}

const repeatsMax = 1_000_000;
/** Commands and replies are truncated to this length when they are reported to a running lesson. */
const reportedCharsMax = 4096;
/** Practically no timeout: in a demo, a write may wait for as long as the presenter keeps the majority down. */
const replyTimeoutMs = 24 * 3_600_000;

export function defineSend(verb: Command, argv: readonly string[]): void {
  verb
    // Redis arguments can begin with a dash, as `-inf` does.
    .allowUnknownOption()
    .argument('<node>', 'a node, or `leader`')
    .argument('<command...>', 'the words of one command, or one argument with a line of commands')
    .option('--repeat <count>', 'how often to send the commands', readWhole(1, repeatsMax), 1);
  addAccessOptions(verb).action((node: string, words: string[], flags: SendFlags) => {
    checkOptionWords([node, ...words], argv);
    return send(node, words, flags, globalOptionsOf(verb));
  });
}

/**
 * Rejects unknown `--options`, so that a typo is not sent as data. Before the command's name, one dash is enough, as in
 * redis-cli's `-a password`, which the node would repeat in its error.
 * @throws {LetoError} LETO_BAD_OPTION
 */
function checkOptionWords(words: readonly string[], argv: readonly string[]): void {
  const beforeEnd = argv.includes('--') ? argv.slice(0, argv.indexOf('--')) : argv;
  // Reject a `--` that follows an argument such as `-inf`: the option parser (commander) would treat it as data.
  const isLateEnd = words.includes('--') && argv.indexOf('--') === argv.lastIndexOf('--');
  const unknown = isLateEnd
    ? '--'
    : words.find(
        (word, at) => (at < 2 ? /^\p{Pd}./u : /^--\w/).test(word) && beforeEnd.includes(word),
      );
  if (unknown === undefined) return;
  const option = shownOption(unknown, []);
  const advice = isPasswordName(option) ? passwordAdvice : 'to send it, put -- before the command';
  throw badOption(`unknown option '${option}'; ${advice}`);
}

async function send(
  node: string,
  given: readonly string[],
  flags: SendFlags,
  { name, json }: GlobalOptions,
): Promise<void> {
  const round = given.length === 1 ? readSendLine(given.join()) : [given.map(toUtf8)];
  const endpoint = await findNodeAccess(name, node, flags);
  const unanswered = (error: unknown) => {
    throw new LetoError('LETO_NODE_STATE', `${node} does not answer: ${thrownMessage(error)}`);
  };
  using connection = await ClientConnection.open(endpoint, replyTimeoutMs).catch(unanswered);
  const login = await logIn(endpoint, (auth) => connection.ask(auth)).catch(unanswered);
  if (login && isFailure(login)) {
    show(login, json);
    if (hasError([login], 'WRONGPASS')) printError(loginAdvice(endpoint, tools.send));
    return;
  }
  const command = clientLineText(endpoint.node, given.join(' '), flags.repeat);
  await reportToLesson(name, command, null);
  let replies: readonly RespReply[] = [];
  for (let sent = 0; sent < flags.repeat; sent += 1) {
    replies = await connection.askAll(round).catch(unanswered);
    for (const reply of replies) show(reply, json);
  }
  if (!login && hasError(replies, 'NOAUTH')) printError(loginAdvice(endpoint, tools.send));
  if (endpoint.user && hasError(replies, 'NOPERM'))
    printError(permissionAdvice(endpoint, tools.send));
  await reportToLesson(name, command, lastReplyText(replies));
}

/**
 * Reports a student's Redis command to the running lesson, if there is one. The lesson may check the reply, or restart
 * the cluster's stopped clock so that the command can complete.
 */
async function reportToLesson(name: string, command: string, reply: string | null): Promise<void> {
  const cut = (text: string) => text.slice(0, reportedCharsMax);
  const line = { command: cut(command), reply: reply && cut(reply) };
  await withCluster(name, (client) => client.reportSent(line)).catch(() => {});
}

function hasError(replies: readonly RespReply[], code: string): boolean {
  return replies.some((reply) => reply.type === 'error' && reply.text.startsWith(code));
}

function show(reply: RespReply, json: boolean): void {
  const lines = replyLines(reply);
  if (json) printJson({ lines, isError: isFailure(reply) });
  else print(lines.join('\n'));
  if (isFailure(reply)) process.exitCode = exitCodes.failed;
}
