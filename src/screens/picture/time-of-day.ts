/** Formats an ISO time as HH:MM:SS in the time zone of the reader. */
export function timeOfDay(at: string): string {
  const time = new Date(at);
  const parts = [time.getHours(), time.getMinutes(), time.getSeconds()];
  return parts.map((part) => String(part).padStart(2, '0')).join(':');
}
