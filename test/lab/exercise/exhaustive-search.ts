// Brute-force ground truth about tables of Raft logs under Figure 2 of the Raft paper. It shares
// no code with what it checks. Playing one term after another loses nothing: a node accepts a
// late message only while it has seen no later term, so the message could have come on time.

/** For each node, the terms of its entries. */
type Table = readonly (readonly number[])[];
export type Size = { nodes: number; entries: number; terms: number };
/** One character per entry, with the term as its code, so that logs are cheap to compare. */
type Log = string;

const entry = (term: number): Log => String.fromCharCode(term);
const encode = (table: Table): Log[] => table.map((row) => row.map(entry).join('')).sort();
const decode = (logs: Log[]) => logs.map((log) => log.split('').map((e) => e.charCodeAt(0)));
const lastTerm = (log: Log) => (log === '' ? 0 : log.charCodeAt(log.length - 1));
const highestTerm = (logs: Log[]) => Math.max(...logs.map(lastTerm));

/** The same for tables that differ only in the order of their rows. */
export const tableKey = (table: Table): string => JSON.stringify(decode(encode(table)));

function electable(logs: Log[]): Log[] {
  const upToDate = (a: Log, b: Log) => (lastTerm(a) - lastTerm(b) || a.length - b.length) >= 0;
  return logs.filter(
    (log) => logs.filter((voter) => upToDate(log, voter)).length > logs.length / 2,
  );
}

/** Every other log that one AppendEntries, of any stretch of the leader's log, can leave. */
function afterAppendEntries(follower: Log, leader: Log): Log[] {
  const results: Log[] = [];
  for (let prev = 0; prev < leader.length; prev++) {
    if (prev > 0 && follower[prev - 1] !== leader[prev - 1]) continue;
    let log = follower;
    for (let i = prev; i < leader.length; i++) {
      if (log[i] !== leader[i]) log = log.slice(0, i) + leader[i];
      if (log !== follower && !results.includes(log)) results.push(log);
    }
  }
  return results;
}

/** Returns a function that plays one term from a table and gives the tables not met before. */
function newSearch(): (logs: Log[], term: number, room: (leader: Log) => number) => Log[][] {
  // For each table met, the leaders' logs that have already been replicated from it.
  const met = new Map<string, Log[]>();
  const replicate = (logs: Log[], leader: Log, found: Log[][]): void => {
    const key = logs.sort().join(entry(0));
    const leaders = met.get(key) ?? [];
    if (leaders.includes(leader)) return;
    if (leaders.length === 0) found.push(logs);
    met.set(key, [...leaders, leader]);
    logs.forEach((follower, node) => {
      for (const log of afterAppendEntries(follower, leader)) {
        replicate(logs.with(node, log), leader, found);
      }
    });
  };
  return (logs, term, room) => {
    const found: Log[][] = [];
    for (const elected of electable(logs)) {
      // The leader can append everything at once, because it is free to send only a part.
      for (let count = 0; count <= room(elected); count++) {
        const leader = elected + entry(term).repeat(count);
        replicate(logs.with(logs.indexOf(elected), leader), leader, found);
      }
    }
    return found;
  };
}

/** The keys of all tables of this size that can occur within `terms + laterTerms` terms. */
export function reachableTables(
  options: Size & { laterTerms: number; entriesBetween?: number },
): Set<string> {
  const { nodes, entries, terms, laterTerms, entriesBetween = entries } = options;
  const play = newSearch();
  const room = (leader: Log) => entriesBetween - leader.length;
  // Tables are only ever added, since a term can pass without a leader.
  let all = [Array<Log>(nodes).fill('')];
  for (let term = 1; term <= terms; term++) {
    all = all.concat(all.flatMap((logs) => play(logs, term, room)));
  }
  // Only the order of later terms matters, so each takes the lowest number above those in use,
  // and no table needs to be played from twice.
  let fresh = all;
  for (let later = 1; later <= laterTerms; later++) {
    fresh = fresh.flatMap((logs) => play(logs, Math.max(terms, highestTerm(logs)) + 1, room));
    all = all.concat(fresh);
  }
  const fits = (log: Log) => log.length <= entries && lastTerm(log) <= terms;
  return new Set(all.filter((logs) => logs.every(fits)).map((logs) => tableKey(decode(logs))));
}

/** The length of the longest prefix that every leader of the next terms has at its election. */
export function safeThrough(table: Table, { futureTerms }: { futureTerms: number }): number {
  if (futureTerms < 1) throw new RangeError('futureTerms must be at least 1');
  const play = newSearch();
  const start = encode(table);
  let shared = electable(start)[0] ?? '';
  let fresh = [start];
  for (let future = 1; ; future++) {
    for (const leader of fresh.flatMap(electable)) {
      while (!leader.startsWith(shared)) shared = shared.slice(0, -1);
    }
    if (shared === '' || future >= futureTerms) return shared.length;
    // Future terms are renumbered as later terms are above, and stay above those of the start.
    fresh = fresh.flatMap((logs) => play(logs, highestTerm([...start, ...logs]) + 1, () => 1));
  }
}

/** For each row, the length of the longest prefix that some leader of the next terms has at its election. */
export function committableThrough(
  table: Table,
  { futureTerms }: { futureTerms: number },
): number[] {
  const play = newSearch();
  const start = encode(table);
  const leaders = new Set<Log>();
  let fresh = [start];
  for (let future = 1; ; future++) {
    for (const leader of fresh.flatMap(electable)) leaders.add(leader);
    if (future >= futureTerms || start.every((log) => leaders.has(log))) break;
    fresh = fresh.flatMap((logs) => play(logs, highestTerm([...start, ...logs]) + 1, () => 1));
  }
  return table.map((row) => {
    let prefix = row.map(entry).join('');
    while (![...leaders].some((leader) => leader.startsWith(prefix))) prefix = prefix.slice(0, -1);
    return prefix.length;
  });
}

/** Every list of `length` items that keeps the order of `items` and may repeat them. */
function* multisets<T>(items: T[], length: number): Generator<T[]> {
  if (length === 0) return yield [];
  for (const [i, first] of items.entries()) {
    for (const rest of multisets(items.slice(i), length - 1)) yield [first, ...rest];
  }
}

/** Every table of this size whose terms never fall along a row, up to the order of rows. */
export function* allTables({ nodes, entries, terms }: Size): Generator<number[][]> {
  // Term 0 stands for no entry, which gives the shorter rows.
  const choices = Array.from({ length: terms + 1 }, (_, term) => term);
  const rows = [...multisets(choices, entries)];
  for (const table of multisets(rows, nodes)) yield table.map((row) => row.filter((t) => t > 0));
}
