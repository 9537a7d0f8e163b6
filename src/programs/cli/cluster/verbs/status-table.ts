/** Formats what `status` prints, and aligns the columns of all tables of `leto-cluster`. */

import {
  type Capabilities,
  describeDisk,
  describeLeader,
  describeLink,
  diffLinks,
  healthProblemTexts,
  inEngineWords,
  isSupported,
  type NodeStatus,
  type Status,
  serviceOf,
  shownProblemOf,
  supportOf,
} from '../../../../core/control/index.ts';

type Column = readonly [title: string, cell: (node: NodeStatus) => string];

const raftColumns: readonly Column[] = [
  ['TERM', (node) => String(node.term)],
  ['VOTE', (node) => node.votedFor ?? '-'],
  ['LAST', (node) => String(node.lastLogIndex)],
  ['COMMIT', (node) => String(node.commitIndex)],
  ['APPLIED', (node) => String(node.lastApplied)],
  ['RESP', respCell],
  [
    'HTTP',
    (node) =>
      node.httpPort === null ? '-' : `${node.tls ? 'https://' : ''}127.0.0.1:${node.httpPort}`,
  ],
];

const redisColumns: readonly Column[] = [
  ['EPOCH', (node) => String(node.term)],
  ['OFFSET', (node) => String(node.lastLogIndex)],
  ['RESP', respCell],
  ['SENTINEL', ({ sentinelPort }) => (sentinelPort ? `127.0.0.1:${sentinelPort}` : '-')],
];

function respCell({ respPort, tls }: NodeStatus): string {
  return respPort === null ? '-' : `${tls ? 'rediss://' : ''}127.0.0.1:${respPort}`;
}

function columnsFor(support: Capabilities): Column[] {
  return [
    ['NODE', (node) => node.id],
    ['STATE', (node) => node.state],
    ['ROLE', (node) => inEngineWords(support, node.role ?? '-')],
    ...(isSupported(support, 'raft') ? raftColumns : redisColumns),
    ['UPTIME', (node) => `${Math.floor(node.uptimeMs / 1000)}s`],
  ];
}

/** Returns a line for the cluster, a line for each node, and then crashes, unhealthy nodes and faults. */
export function statusTable(status: Status): string {
  const support = supportOf(status);
  const columns = columnsFor(support);
  const rows = [
    columns.map(([title]) => title),
    ...status.nodes.map((node) => columns.map(([, cell]) => cell(node))),
  ];
  const slow = status.nodes.filter(({ slowDisk }) => slowDisk).map(({ id }) => id);
  const disks = slow.length > 0 ? `; slow disk on ${slow.join(', ')}` : '';
  return [
    `cluster ${status.cluster}: ${describeLeader(status, support)}; ${serviceOf(status, support).text}${disks}`,
    ...alignColumns(rows),
    ...(status.primaryPort
      ? [inEngineWords(support, `primary port ${status.primaryPort} follows the leader`)]
      : []),
    ...status.nodes.flatMap(({ id, error }) => (error === undefined ? [] : [`${id}: ${error}`])),
    ...healthLines(status),
    ...diffLinks([], status.links).map(describeLink),
    ...faultLines(status),
  ].join('\n');
}

/** Slow disks are left out, because the first line names them. */
function healthLines(status: Status): string[] {
  return status.nodes.flatMap((node) => {
    const problem = shownProblemOf(status, node);
    return problem && problem !== 'slowDisk' ? `${node.id} ${healthProblemTexts[problem]}` : [];
  });
}

function faultLines({ faults }: Status): string[] {
  const { disks, alignArmed, recording } = faults;
  return [
    ...disks.map((disk) => {
      const delayMs = disk.type === 'slow' ? disk.delayMs : 0;
      return `${disk.node}'s disk ${describeDisk(disk.type, delayMs)}`;
    }),
    ...(alignArmed ? ['the vote will be split as soon as the leader is lost'] : []),
    ...(recording ? [`recording to ${recording.file}`] : []),
  ];
}

/** Pads the cells of each column to the same width; the first row sets the number of columns. */
export function alignColumns(rows: readonly (readonly string[])[]): string[] {
  const widths = (rows[0] ?? []).map((_, at) =>
    Math.max(...rows.map((row) => row[at]?.length ?? 0)),
  );
  return rows.map((row) =>
    row
      .map((cell, at) => cell.padEnd(widths[at] ?? 0))
      .join('  ')
      .trimEnd(),
  );
}
