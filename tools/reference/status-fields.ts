/** Generates the table of the fields of `status --json`. A test compares it with the fields that are promised. */

import { table } from './markdown.ts';

const ofCluster = [
  ['`cluster`, `speed`', "The cluster's name, and the speed of its clock, where 1 is real time."],
  [
    '`ready`',
    'Whether there is a leader, and all members are [healthy](../operating/nodes.md#healthy-members).',
  ],
  [
    '`leader`, `term`',
    "The leader's id or null, and its term. Without a leader, the highest term.",
  ],
  [
    '`primaryPort`',
    'The [primary port](../guides/clients.md#the-primary-port). Absent when it is off.',
  ],
  [
    '`links`',
    'The links that have a fault, each with `from`, `to`, `cut`, `drop` (0 to 1), `delayMs` and `jitterMs`.',
  ],
  [
    '`faults`',
    '`disks` lists each disk fault with its `node`, its `type` and, if it is slow, `delayMs`. `alignArmed` is true while a ' +
      'split vote is pending. `recording` is null, or has `file` and `durationMs`. In the lab, `harm` describes a broken ' +
      'guarantee, and `advice` says why the nodes do nothing.',
  ],
  ['`nodes`', 'One object for each node, with the fields below.'],
];

const ofNode = [
  [
    '`id`, `dataDir`, `uptimeMs`',
    "The node's name, its data folder, and the time since it started.",
  ],
  [
    '`state`, `error`',
    '`starting`, `running`, `paused`, `dead` or `unreachable`. A dead node has the reason in `error`.',
  ],
  [
    '`role`, `voter`',
    '`leader`, `follower`, `candidate`, `preCandidate` or `learner`, and null while the node is down. `voter` is false for a learner.',
  ],
  [
    '`term`, `votedFor`, `leader`',
    "The node's current term, its vote in that term, and the leader that it knows. The last two may be null.",
  ],
  [
    '`lastLogIndex`, `lastLogTerm`, `commitIndex`, `lastApplied`, `snapshotIndex`',
    'The state of its log. A node that is down shows what it last reported.',
  ],
  [
    '`peers`',
    "On the leader, each other member's `id`, `nextIndex`, `matchIndex` and `mode` (`probe`, `replicate` or `snapshot`), and perhaps `unhealthy`.",
  ],
  [
    '`unhealthy`, `slowDisk`',
    '[Why the node is not healthy](../operating/nodes.md#healthy-members), and true while it waits for a slow disk. Both are otherwise absent.',
  ],
  [
    '`respPort`, `raftPort`, `httpPort`, `tls`',
    'Its ports, or null for one that it does not have. `tls` is true if clients need TLS, and otherwise absent.',
  ],
  [
    '`sentinelPort`',
    "Only on the engine `sentinel`. There `term` is Sentinel's epoch, `lastLogIndex` is the replication offset, and the " +
      'other fields of the log are null.',
  ],
];

export function statusFieldsTable(): string {
  return table(['field of `--json`', 'meaning'], [...ofCluster, ...ofNode]);
}
