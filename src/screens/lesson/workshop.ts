/** The course of docs/teaching/workshop.md. It is started like a lesson, by its name. */

export const workshop = {
  name: 'workshop',
  title: 'The 45-minute workshop',
  lessons: ['basics', 'election', 'lost-entry', 'log-repair', 'leader-completeness'],
  closing: `**That was Raft:**

- A majority elects at most one leader in each term.
- The leader makes every log match its own, so an entry that is not committed can be lost.
- Only a node that has every committed entry can win an election.

To go on by yourself, take the lesson \`figure-8\`.`,
} as const;

/** Returns the workshop's lessons in order. Empty if one is missing, or a teacher's lesson has taken its name. */
export function workshopIn<T extends { readonly name: string }>(lessons: readonly T[]): T[] {
  const named = (wanted: string) => lessons.find(({ name }) => name === wanted);
  const found = workshop.lessons.flatMap((name) => named(name) ?? []);
  return found.length < workshop.lessons.length || named(workshop.name) ? [] : found;
}
