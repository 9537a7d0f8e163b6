/** Helpers that corrupt recordings from earlier releases, one field at a time. */

import { LetoError } from '../../../src/core/base/index.ts';
import { linesOfText, Recording } from '../../../src/engines/recording/index.ts';
import { hostile, mapValues } from '../../helpers/hostile-text.ts';
import { fixtureText } from '../../product/releases/format-fixtures.ts';

/**
 * Reduces a real recording to the lines that contain a field not seen on any earlier line. `places` maps the path of
 * each field to the first of those lines that has it.
 */
export function sampleOf(release: string) {
  const lines: object[] = [];
  const places = new Map<string, number>();
  for (const text of fixtureText(release, 'recording.jsonl.gz').trimEnd().split('\n')) {
    const { size } = places;
    const line = mapValues(JSON.parse(text), (value, place) => {
      if (value !== null && !places.has(place)) places.set(place, lines.length);
      return value;
    });
    if (places.size > size) lines.push(line);
  }
  return { lines, places };
}

export function textWith(
  lines: readonly object[],
  change: Parameters<typeof mapValues>[1],
): string {
  return lines.map((line) => `${JSON.stringify(mapValues(line, change))}\n`).join('');
}

/** Returns null for a recording that is refused with a message. */
export function tryOpen(text: string): Recording | null {
  try {
    return new Recording(linesOfText('run.jsonl', text));
  } catch (error) {
    if (error instanceof LetoError) return null;
    throw error;
  }
}

/** Returns a real recording with hostile text in every string that may hold it. */
export function hostileRecording(): string {
  const { lines, places } = sampleOf('eeee35a');
  const marked = (isMarked: (place: string) => boolean) =>
    textWith(lines, (value, place) =>
      typeof value === 'string' && isMarked(place) ? hostile + value : value,
    );
  const open = new Set(
    [...places.keys()].filter((one) => tryOpen(marked((place) => place === one))),
  );
  return marked((place) => open.has(place));
}
