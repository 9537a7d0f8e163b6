/** Formats an ISO time as HH:MM:SS in the time zone of the reader. */
export function timeOfDay(at: string): string {
  return new Date(at).toTimeString().slice(0, 'HH:MM:SS'.length);
}
