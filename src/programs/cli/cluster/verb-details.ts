/**
 * The longer descriptions of subcommands, for their `--help` and for docs/reference/verbs.md. They are not in the table of
 * subcommands, because the browser page loads that table and never shows them.
 */

import type { verbs } from '../../../core/control/index.ts';

export const verbDetails: Readonly<Record<string, string>> = {
  up: 'The cluster runs in the foreground until you quit, or in the background with `-d`.',
  down: 'A cluster that was started without `--data-dir` has temporary data, which is deleted.',
  send: 'Give the words of one command, or a whole line as one argument. In a line, quotes work as in redis-cli, `;` separates commands that share a connection, `<1000 bytes>` is a value of that size, and `\\u0024` is the character with that code. It prints one reply for each command, so it cannot follow SUBSCRIBE or MONITOR. The exit code is 1 if a reply is an error.',
  add: 'Membership changes go through Raft while clients are served. The node becomes a voter when it has caught up.',
  remove: 'The change goes through Raft. The node keeps its data, and `add` brings it back.',
  export:
    'The copy is of one moment, and clients are served meanwhile. A file suits `import` and `redis-cli --pipe`.',
  import:
    'Stop the clients that write to a server first: the import fails if its data changes meanwhile.',
  stop: 'A leader transfers its leadership first, so that no write is left uncertain.',
  pause:
    'A paused node runs no timers, handles no messages and answers no clients. While no node runs, the election timers stand still, so the leader stays after `pause all`. Keys still expire.',
  cut: 'Messages are lost, but connections stay open.',
  partition: 'Links between groups are cut, and cut links within a group are restored.',
  link: 'Each call replaces the loss, delay and jitter of the link, so `link` without options clears them. A cut link stays cut.',
  disk: 'A leader with a slow disk commits through its followers, and hands over once a write has taken ten election timeouts (6 s by default). If it commits nothing and a majority could replace it, it steps down. A full disk has no space and a failing disk returns I/O errors. Both crash the node at its next write: repair the disk with `ok`, then restart the node. A lying disk reports writes as synced and loses them at the next kill, to show what fsync is for.',
  undo: 'This covers link and disk faults, `kill`, `stop`, `pause` and `align`, and also `heal`.',
  speed:
    'At 0.1 time runs ten times slower on all nodes: election timers, heartbeats, link delays and request timeouts. At 0 no timer expires and messages wait at their destination. Clients and disks are not affected.',
  step: 'Messages go first, in the order in which they arrived. When none is held, time advances to the next timer of any node, and that timer expires.',
  timeout: 'With PreVote, the node first asks the others whether it could win.',
  align:
    "If there is a leader, the followers' timers expire when it is killed, paused or isolated. Otherwise they expire immediately.",
  attach:
    'Quitting with `q` leaves the cluster running. With `--web` it serves the browser page instead and prints its address. With `--join` it shows a cluster of `leto` processes, as far as a Redis client can see it.',
  events:
    'Causes come before their effects. With `--json`, the field `reason` holds the rule that applied and its facts.',
  log: 'It shows the latest entries, 1000 at most, with index, term and command, and whether each is committed and applied. It also says which entries are in a snapshot.',
  logs: 'They cover events, clients, peers and warnings, and never contain values. This works for dead nodes too.',
  why: 'It shows who proposed the entry, who stored it, who committed or replaced it, and what reply the client got. Without an index, it shows which entries were dropped.',
  record:
    'Without a file, or with a relative path on the `:` line, the recording goes to the folder in which the cluster was started. `events` shows its path. The browser page cannot name a file.',
  replay: 'With `--json` it prints the recorded events, or the status at the time of `--at`.',
  lesson:
    'A lesson starts a separate, empty cluster, named `lesson` unless you give `--name`. In a terminal it uses the default ports of `up` if they are free. Every subcommand works on it from another terminal, as in `leto-cluster --name lesson status`. With `--web` the lesson appears beside the cluster in the browser, and each lesson leads to the next until you press Ctrl-C.',
  world: 'You can go back in time, and share any moment as a link.',
  exercise:
    "A row lists the terms of one node's entries. The command says whether the table can occur, who can win the next election, and which entries are safe. With `--open`, `--port` or `--out`, you get a page that hides each answer until you ask, and plays it.",
  stress:
    'The nodes are compared after the inserts, after a restart of all nodes, and after a new node has replaced one that lost its disk. Everything must be committed, the logs must be equal and in order, and every key must be on every node. The exit code is 1 when anything differs.',
} satisfies Partial<Record<(typeof verbs)[number]['name'], string>>;
