/** Generates the page of the limits that a user can reach. The values come from the code, through limit-values.ts. */

import { assertPresent, type ShapeLimits } from '../../src/core/base/index.ts';
import * as limits from './limit-values.ts';
import { table } from './markdown.ts';

const logTable = limits.tableLimits;

type Row = readonly [limit: string, value: string, consequence: string];

function count(value: number): string {
  return value.toLocaleString('en-US');
}

/** Writes a value exactly, in the largest unit that divides it. The last unit must be 1. */
function inUnits(value: number, units: Readonly<Record<string, number>>): string {
  const found = Object.entries(units).find(([, size]) => value % size === 0);
  const [name, size] = assertPresent(found, `${value} is not a whole number`);
  return `${count(value / size)} ${name}`;
}

const bytes = (value: number) =>
  inUnits(value, { GiB: 2 ** 30, MiB: 2 ** 20, KiB: 1024, bytes: 1 });
const time = (ms: number) => inUnits(ms, { h: 3_600_000, min: 60_000, s: 1000, ms: 1 });

const rules = assertPresent(limits.allRuleSets.at(-1), 'there is no rule set');
const budget = limits.memoryBudget(limits.planCluster({}).maxMemoryBytes);
const { requestTimeoutMs, uncommittedBytesMax } = limits.defaultReplicaOptions;
const { httpLimits, requestLimits, unauthenticatedLimits } = limits;

const refused = 'The command is refused.';
const protocolError = '`ERR Protocol error`, and the connection is closed.';
const closed = 'The connection is closed.';
const oldestDropped = 'The oldest are dropped.';

const cluster: readonly Row[] = [
  [
    'Nodes of `leto-cluster` and `startCluster()`',
    count(limits.nodesMax),
    '`--nodes` or `add` is refused.',
  ],
  [
    'Nodes in the list of `leto -cluster`',
    count(limits.staticMembersMax),
    'The node does not start.',
  ],
  ['Members of a cluster of `leto` processes', count(limits.membersMax), 'The join is refused.'],
  [
    'Wait for a majority',
    time(requestTimeoutMs),
    'A write is answered `UNCERTAIN`, a read `not leader`.',
  ],
  [
    'Wait for a leader on the primary port',
    time(limits.primaryWaitMsMax),
    `${closed} With \`keepConnections\`, it goes to a paused leader instead.`,
  ],
  [
    'Addresses of a cluster, with its endpoints',
    count(limits.endpointsMax),
    '`endpoint()` is refused.',
  ],
  [
    'Commands in one operation of `explore()`',
    count(limits.recordedCommandsMax),
    'The exploration is refused.',
  ],
  [
    'Extra wait for an election, before a read on a kept connection fails',
    `the longest election timeout plus ${time(limits.electionGraceMs)}`,
    'Reads are answered `READONLY` until the node finds a leader.',
  ],
  ['Uncommitted entries on the leader', bytes(uncommittedBytesMax), 'Writes are answered `BUSY`.'],
  [
    'Wait for a membership change or a transfer',
    time(limits.adminMsMax),
    '`LETO_TIMED_OUT`; it may still take effect.',
  ],
  [
    'Retries of `leto -join`, until the leader reaches the node',
    time(limits.joinMsMax),
    'The node exits.',
  ],
  [
    'Path of the control socket, except on Windows',
    bytes(limits.socketPathBytesMax),
    '`up` fails; set `LETO_CLUSTER_HOME` to a shorter path.',
  ],
];

const fileRefused = 'The file is refused.';

const files: readonly Row[] = [
  [
    'Settings file, password, secret, lesson or `cluster.json`',
    bytes(limits.typedFileBytesMax),
    fileRefused,
  ],
  ['Line of a settings file', `${count(limits.configLineCharsMax)} characters`, fileRefused],
  ['File of certificates, or a key', bytes(limits.pemBytesMax), fileRefused],
  ['File of `bench --save`', bytes(limits.figuresBytesMax), fileRefused],
  [
    'Recording from a pipe, or dropped onto the page',
    bytes(limits.recordingInMemoryBytesMax),
    'It is refused. `replay` and `report` stream a regular file in UTF-8, which may have any size.',
  ],
];

const memory: readonly Row[] = [
  [
    'Keys and values: `--max-memory`',
    bytes(budget.valueBytes),
    'Writes that need memory are answered `OOM`. Reads and deletes still work, and nothing is evicted.',
  ],
  [
    `Log entries in memory: twice \`--max-memory\`, at least ${bytes(limits.memoryBudget(1).logBytes)}`,
    bytes(budget.logBytes),
    'Writes are answered `BUSY` until a snapshot has caught up.',
  ],
  [
    `Buffers of all clients: \`--max-memory\`, at least ${bytes(limits.memoryBudget(1).clientBytes)}`,
    bytes(budget.clientBytes),
    'Clients that do not read their replies are disconnected, and a large request is answered `OOM` and its ' +
      `connection closed. A connection that uses at most ${bytes(limits.smallClientBytesMax)} is never affected.`,
  ],
  [
    'Excess over `--max-memory` by scripts, XREADGROUP and XCLAIM',
    bytes(limits.excessBytesMax),
    'They are answered `OOM` too.',
  ],
];

const commands: readonly Row[] = [
  [
    'Key, value or other argument',
    bytes(requestLimits.argumentBytesMax),
    `${protocolError} A command that would grow a string beyond it is refused.`,
  ],
  [
    'All arguments of a command',
    `${bytes(limits.valueBytesMax)} + ${bytes(limits.commandBytesMax - limits.valueBytesMax)}`,
    protocolError,
  ],
  ['Words of a command', count(requestLimits.argumentCountMax), protocolError],
  ['Inline command', bytes(limits.lineBytesMax), protocolError],
  ['Reply', bytes(limits.replyBytesMax), '`ERR the reply is too large`. The command has run.'],
  ['Databases', count(limits.databaseCount), '`ERR DB index is out of range`'],
  [
    'Elements that a command or transaction visits',
    count(rules.visitsMax),
    `${refused} Read in parts, with HSCAN and the like. Long arguments and values count as several elements.`,
  ],
  ['Keys in a database, for KEYS', count(limits.keysComparedMax), `${refused} Use SCAN.`],
  ['Product of the two lengths, for LCS', count(limits.lcsCellsMax), refused],
  ['Name of a stream group or consumer', bytes(limits.groupNameBytesMax), refused],
  [
    'Commands of a transaction',
    `${count(limits.transactionWordsMax)} words, ${bytes(limits.transactionBytesMax)}`,
    '`ERR the transaction is too long`, and EXEC runs nothing.',
  ],
  ['Watched keys of a connection', count(limits.watchedKeysMax), 'WATCH is refused.'],
  [
    'Writes that overtake an EXEC on its way to the log',
    count(limits.recentWritesMax),
    'After WATCH, EXEC returns null. So it does if a SWAPDB of a watched database overtakes it.',
  ],
];

const undone = 'The script is aborted, and its writes and messages are undone.';

const scripts: readonly Row[] = [
  [
    'Source of a script or library',
    `${count(limits.sourceBytesMax)} bytes`,
    'The command is refused.',
  ],
  ['Steps of one run', count(rules.scriptLimits.steps), undone],
  ['Memory of one run', bytes(rules.scriptLimits.bytes), undone],
  [
    'All that one run allocates, garbage included',
    bytes(limits.turnoverMax * rules.scriptLimits.bytes),
    undone,
  ],
  [
    'Nesting of syntax, patterns and calls through library functions',
    count(limits.nativeDepthMax),
    'The script fails with an error.',
  ],
  ['Data that one run stores', bytes(rules.grownBytesMax), undone],
  [
    'Keys that one run writes to, plus 64 bytes for each write',
    bytes(limits.writtenKeyBytesMax),
    undone,
  ],
  ['Messages that one run publishes', bytes(rules.publishedBytesMax), undone],
  [
    'Cached scripts',
    `${count(limits.scriptsMax)}, ${bytes(limits.scriptBytesMax)} in total`,
    'The oldest are evicted, and EVALSHA answers `NOSCRIPT`.',
  ],
  [
    'Function libraries',
    `${count(limits.librariesMax)}, with ${count(limits.functionsMax)} functions and ${bytes(limits.libraryBytesMax)} in total`,
    'FUNCTION LOAD is refused.',
  ],
];

const clients: readonly Row[] = [
  [
    'Redis connections to one node',
    `${count(limits.clientsMax)}, or fewer under a low \`ulimit -n\``,
    '`ERR max number of clients reached`',
  ],
  [
    'Unanswered commands on one connection',
    count(limits.pipelineMax),
    'The node stops reading from it until replies are sent.',
  ],
  [
    'Command before authentication',
    `${count(unauthenticatedLimits.argumentCountMax)} words of ${bytes(unauthenticatedLimits.argumentBytesMax)}`,
    protocolError,
  ],
  [
    'Wrong passwords in a row from one address',
    count(limits.wrongPasswordsMax),
    `One password from that address is checked every ${time(limits.passwordIntervalMs)}.`,
  ],
  [
    'Handshakes of peers in progress',
    `${count(limits.pendingHandshakesMax)}, of ${time(limits.helloTimeoutMs)} each`,
    'A connection is closed, and its peer reconnects.',
  ],
  ['Subscriptions of one client', count(limits.subscriptionsMax), refused],
  ['Unread messages of a subscriber', bytes(limits.pushedBytesMax), closed],
  [
    'ACL users',
    `${count(limits.usersMax)}, with ${bytes(limits.userBytesMax)} of rules each`,
    'ACL SETUSER is refused.',
  ],
  [
    'Sessions (`RAFT SESSION`)',
    `${count(limits.sessionsMax)}, each for ${time(limits.sessionTtlMs)} after its last use`,
    'The least recently used expires, and a retry in it gets an error.',
  ],
  [
    'Expired sessions whose last serial is known',
    `at least ${count(limits.forgottenSessionsMin)}`,
    'An unknown session is refused unless its serial is 0 or 1, so only such a first write can run twice.',
  ],
  ['Session id', bytes(limits.sessionIdBytesMax), refused],
  [
    'Reply that a session keeps',
    bytes(limits.keptReplyBytesMax),
    'A retry is answered `ERR the command ran exactly once, but its reply was too long to keep`.',
  ],
];

const http: readonly Row[] = [
  [
    'Connections to one node',
    count(httpLimits.connectionsMax),
    'The oldest one that has sent no request is closed, or else the new one.',
  ],
  ['Unanswered requests on one connection', count(httpLimits.pipelineMax), closed],
  ['Request line and headers, including the key', bytes(httpLimits.headerBytesMax), 'Status 431.'],
  ['Body', bytes(limits.valueBytesMax), 'Status 413.'],
  ['Time to send the headers', time(httpLimits.headersMsMax), 'Status 408.'],
  ['Time to send the whole request', time(httpLimits.requestMsMax), 'Status 408.'],
  ['Idle time between requests', time(httpLimits.idleMsMax), closed],
  ['Time without reading any of the response', time(httpLimits.stallMsMax), closed],
];

const watching: readonly Row[] = [
  [
    'Events that a cluster keeps',
    count(limits.eventsKeptMax),
    `${oldestDropped} \`events -f\` and recordings get them as they happen.`,
  ],
  ['Unread events of `cluster.events()`', count(limits.unreadEventsMax), oldestDropped],
  [
    'Entries that `why` can explain',
    `at least the latest ${count(limits.ledgerEntriesMin)}`,
    oldestDropped,
  ],
  ['Lines of `logs` for each node', count(limits.linesKeptMax), oldestDropped],
  ['Faults that `undo` remembers', count(limits.faultsKeptMax), oldestDropped],
  [
    'Log of `up -d`',
    `two files of ${bytes(limits.backgroundLogBytesMax)}`,
    '`up.log` replaces `up.log.1` and starts again.',
  ],
  ['Connections to the page', count(limits.pageConnectionsMax), 'Further connections are refused.'],
  ['Voters in one lesson', count(limits.votersMax), 'Further voters are not counted.'],
  [
    'Votes from one connection',
    `${count(limits.viewerRequestsMax)} in ${time(limits.viewerWindowMs)}`,
    'Further votes in that time are refused.',
  ],
  [
    'A line on the command line of the page',
    bytes(limits.sessionLimits.lineBytesMax),
    'It is not sent.',
  ],
  [
    'Unanswered lines of one command line',
    count(limits.sessionLimits.waitingLinesMax),
    'Further lines are not sent.',
  ],
  [
    'Recorded data that waits for the disk',
    `${bytes(limits.messagesQueuedCharsMax)}, then ${bytes(limits.changesQueuedCharsMax)}`,
    'First messages between nodes are left out, then all changes. The recording resumes with a full view.',
  ],
  [
    'Recording that the page of `report` can play',
    bytes(limits.recordingBytesMax),
    'The report has no player; use `replay`.',
  ],
  [
    'Events listed in a report',
    count(limits.eventsListedMax),
    'The middle of the run is left out.',
  ],
  ['Operations in the history of `check`', count(limits.operationsMax), 'The clients stop early.'],
  [
    'Search for the verdict of `check`',
    `${time(limits.judgeMsMax)}, and ${count(limits.configurationsMax)} states for one key`,
    'The verdict is `unknown`.',
  ],
  [
    'Actions on one simulated world',
    count(limits.actsMax),
    '`LETO_BAD_OPTION`; create a new world.',
  ],
  ['One call of `world.advance()`', time(limits.advanceMsMax), '`LETO_BAD_OPTION`'],
];

const { lessonLimits, recordingLimits, recipeShape, linkLimits, shownLimits } = limits;
const days = (ms: number) => `${count(ms / (24 * 3_600_000))} days`;
const lessonRefused = 'The lesson is refused, with the line number.';
const recordingRefused = 'The recording is refused, with the line number.';
const recipeRefused = '`LETO_BAD_OPTION`; the page says why, and starts a new world.';

const foreign: readonly Row[] = [
  [
    'Steps of a lesson',
    `${count(lessonLimits.stepsMax)}, with ${count(lessonLimits.itemsMax)} items each`,
    lessonRefused,
  ],
  [
    'Heading, text or item of a lesson',
    `${count(lessonLimits.textLengthMax)} characters; a label has ${lessonLimits.labelLengthMax}`,
    lessonRefused,
  ],
  [
    'Names that a lesson remembers',
    `${count(lessonLimits.namesMax)}, of ${count(lessonLimits.nameLengthMax)} characters each`,
    lessonRefused,
  ],
  [
    'One `<n bytes>` in a lesson or in `send`',
    `${count(limits.sendLimits.fillerBytesMax)} bytes`,
    'The lesson or the command is refused.',
  ],
  [
    'One action of a lesson, with its repetitions',
    `${count(limits.sendLimits.commandsMax)} commands, ${bytes(limits.sendLimits.sentBytesMax)}`,
    lessonRefused,
  ],
  ['Line of a recording', bytes(recordingLimits.lineLengthMax), recordingRefused],
  ['JSON in that line', shape(recordingLimits.shape), recordingRefused],
  ['Duration of a recording', days(recordingLimits.durationMsMax), recordingRefused],
  ['Different nodes in a recording', count(recordingLimits.nodeIdsMax), recordingRefused],
  [
    'Simulated time that `replayWorld()` replays',
    `${time(limits.replayMsMax)} at the default heartbeat interval, and in proportion to another`,
    '`LETO_BAD_OPTION`',
  ],
  [
    'Simulated time of a world link',
    `${days(linkLimits.replayMsMax)}, scaled in the same way`,
    'The page neither makes nor opens the link.',
  ],
  [
    'Link that the page makes',
    `${count(linkLimits.madeLengthMax)} characters`,
    '*Copy link* says that it is too long, and the address no longer follows the world.',
  ],
  [
    'Link that is safe to mail',
    `${count(linkLimits.mailedLengthMax)} characters`,
    '*Copy link* copies it, with a warning.',
  ],
  [
    'Link that the page opens',
    `${count(linkLimits.openedLengthMax)} characters, and as many bytes when unpacked`,
    'The page says why, and starts a new world.',
  ],
  [
    'Steps of a challenge',
    count(limits.challengeStepsMax),
    'The page says so, and neither takes a further step nor opens the link.',
  ],
  [
    'Table of logs in an exercise',
    `${logTable.nodesMax} nodes, ${logTable.entriesMax} entries each, term ${logTable.termMax}, names of ${logTable.nameLengthMax} characters, ${count(logTable.textLengthMax)} characters and ${logTable.pastedRowsMax} lines in all`,
    '`LETO_BAD_OPTION`; the page says why.',
  ],
  ['Lessons that `world --lesson` adds', count(limits.ownLessonsMax), '`LETO_BAD_OPTION`'],
  ['Actions in a link or recipe', count(limits.actsMax), recipeRefused],
  ['JSON of its options, and of each action', shape(recipeShape), recipeRefused],
  [
    'Error message',
    `${count(shownLimits.messageLengthMax)} characters, and ${count(shownLimits.wordLengthMax)} in one word`,
    'The middle is replaced by `...`.',
  ],
];

function shape({ depthMax, itemsMax, textLengthMax }: ShapeLimits): string {
  return `${depthMax} levels, lists of ${count(itemsMax)} items, strings of ${count(textLengthMax)} characters, numbers below 2^53`;
}

function limitsTable(rows: readonly Row[]): string {
  return table(['limit', 'value', 'what happens beyond the limit'], rows);
}

export function limitsPage(): string {
  return `# Limits

Only the memory limits can be changed, with \`up --max-memory\` or the \`maxMemoryBytes\` option of \`startCluster()\`.

## Cluster

${limitsTable(cluster)}

## Files

These limits also apply to pipes and devices. [Text files](../operating/nodes.md#text-files-and-paths) lists the encodings.

${limitsTable(files)}

## Memory

Every node holds all keys in memory. These limits apply to each node; the values are the defaults, which \`leto\` always
uses. \`INFO memory\` shows each part beside its limit, and their sum. The process needs further memory for Node itself
and for garbage that has not been collected yet, and all nodes of \`leto-cluster\` share one process.

${limitsTable(memory)}

## Keys, commands and transactions

${limitsTable(commands)}

## Scripts and functions

The limits for one run of a script, and the number of elements that a command may visit, are those of
[rule set](formats.md#rule-sets) ${rules.number}. [Compatibility](compatibility.md#limits-on-work) says how they differ from Redis.

${limitsTable(scripts)}

## Redis clients

${limitsTable(clients)}

## HTTP clients

${limitsTable(http)}

## Views, recordings and simulations

${limitsTable(watching)}

## Lessons, recordings and links

Lessons, recordings and links may come from other people, so their size is limited.
[SECURITY](../../SECURITY.md#lessons-recordings-and-links) says what such a file or link can do on your machine.

${limitsTable(foreign)}
`;
}
