/** Formats a duration in milliseconds as `0:34`, `12:05` or `1:02:03`. A negative one counts as 0. */
export function clockText(ms: number): string {
  const two = (count: number) => String(count).padStart(2, '0');
  const seconds = Math.max(0, Math.floor(ms / 1000));
  const minutes = Math.floor(seconds / 60);
  const hours = Math.floor(minutes / 60);
  const start = hours === 0 ? minutes : `${hours}:${two(minutes % 60)}`;
  return `${start}:${two(seconds % 60)}`;
}
