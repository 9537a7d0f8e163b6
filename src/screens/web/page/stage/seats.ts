/** Which node stands where in the ring. A node that leaves makes none of the others move. */

/** Clockwise from the top. Null is the place of a node that has left. */
export type Seats = readonly (string | null)[];

/** Returns the same array while the nodes are the same. A new node takes a free place first. */
export function seatsAfter(seats: Seats, ids: readonly string[]): Seats {
  const left = seats.filter((id) => id !== null && !ids.includes(id));
  const joined = ids.filter((id) => !seats.includes(id));
  if (left.length + joined.length === 0) return seats;
  // Members change one at a time, so this is another cluster.
  if (left.length + joined.length > 1) return ids;
  const kept = seats.map((id) => (left.includes(id) ? null : id));
  const free = kept.includes(null) ? kept.indexOf(null) : kept.length;
  return [...kept.slice(0, free), ...joined, ...kept.slice(free + joined.length)];
}
