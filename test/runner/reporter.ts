/** The reporter in the process of a test file. It prints nothing: it sends the results to the runner. */

import { existsSync, readFileSync } from 'node:fs';
import { SourceMap, type SourceMapping } from 'node:module';
import { dirname, join } from 'node:path';
import type { TestEvent } from 'node:test/reporters';
import { fileURLToPath } from 'node:url';
import { inspect } from 'node:util';

export type Result =
  | { readonly type: 'passed'; readonly title: string }
  | { readonly type: 'failed' | 'skipped'; readonly title: string; readonly reason: string };

export type Message =
  | Result
  | { readonly type: 'began'; readonly title: string }
  | { readonly type: 'note'; readonly text: string }
  // The tests send these two themselves, so they can overtake the others.
  | { readonly type: 'importing'; readonly at: number }
  | { readonly type: 'retry'; readonly reason: string }
  | { readonly type: 'next-file' }
  | { readonly type: 'complete' };

/** An empty test with this title stands between the files that share a process. */
export const nextFileTitle = '(next file)';

// biome-ignore lint/correctness/useYield: a reporter is a generator, even if it prints nothing
export default async function* reporter(events: AsyncIterable<TestEvent>): AsyncGenerator<string> {
  for await (const event of events) {
    const message = messageOf(event);
    if (message) process.send?.(message);
  }
  process.send?.({ type: 'complete' } satisfies Message);
}

function messageOf(event: TestEvent): Message | null {
  if (event.type === 'test:dequeue') return { type: 'began', title: event.data.name };
  // Node tells in this way of an exception that no test was left to take.
  if (event.type === 'test:diagnostic' && /^(Error|Warning)/.test(event.data.message))
    return { type: 'note', text: event.data.message };
  if (event.type !== 'test:pass' && event.type !== 'test:fail') return null;
  const { name: title, skip, todo, details } = event.data;
  if (title === nextFileTitle) return { type: 'next-file' };
  const excuse = skip ?? todo ?? false;
  if (excuse !== false) return { type: 'skipped', title, reason: reasonOf(excuse) };
  if (event.type === 'test:pass')
    return details.type === 'suite' ? null : { type: 'passed', title };
  const error: Error & { readonly failureType?: string } = event.data.details.error;
  if (error.failureType === 'subtestsFailed') return null;
  return { type: 'failed', title, reason: describe(error.cause ?? error) };
}

function reasonOf(excuse: string | true): string {
  return excuse === true ? 'no reason is given' : excuse;
}

function describe(cause: unknown): string {
  if (!(cause instanceof Error)) return typeof cause === 'string' ? cause : inspect(cause);
  const text = (cause.stack ?? cause.message)
    .replace(/\n +at .*\bnode:.*/g, '')
    .replace(/(file:\/\/\S+\.js):(\d+):(\d+)/g, placeInSource);
  return cause.cause === undefined ? text : `${text}\ncaused by ${describe(cause.cause)}`;
}

/** Maps a place in a stack. `--enable-source-maps` would read every map in every run. */
function placeInSource(place: string, url: string, line: string, column: string): string {
  const file = `${fileURLToPath(url)}.map`;
  if (!existsSync(file)) return place;
  const map = new SourceMap(JSON.parse(readFileSync(file, 'utf8')));
  const entry: Partial<SourceMapping> = map.findEntry(Number(line) - 1, Number(column) - 1);
  const { originalSource, originalLine = 0, originalColumn = 0 } = entry;
  if (!originalSource) return place;
  return `${join(dirname(file), originalSource)}:${originalLine + 1}:${originalColumn + 1}`;
}
