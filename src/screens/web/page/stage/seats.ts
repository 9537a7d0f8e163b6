/** Assigns nodes to positions on the circle in which the page draws them. Removing a node does not move the others. */

/** Node ids, clockwise from the top. Null is the vacant position of a removed node. */
export type Seats = readonly (string | null)[];

/** Updates where nodes are drawn, giving a new node the first vacancy. Returns the same array if nothing changed. */
export function seatsAfter(seats: Seats, ids: readonly string[]): Seats {
  const left = seats.filter((id) => id !== null && !ids.includes(id));
  const joined = ids.filter((id) => !seats.includes(id));
  if (left.length + joined.length === 0) return seats;
  // Membership changes one node at a time, so several changes mean a different cluster: lay it out afresh.
  if (left.length + joined.length > 1) return ids;
  const kept = seats.map((id) => (left.includes(id) ? null : id));
  const free = kept.includes(null) ? kept.indexOf(null) : kept.length;
  return [...kept.slice(0, free), ...joined, ...kept.slice(free + joined.length)];
}
