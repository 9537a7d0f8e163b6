/** The reporter in the process of a test file. It prints nothing: it sends the results to the runner. */

import type { TestEvent } from 'node:test/reporters';
import { inspect } from 'node:util';
import type { OpenHandle } from './open-handles.ts';

export type Result =
  | { readonly type: 'passed'; readonly title: string }
  | { readonly type: 'failed' | 'skipped'; readonly title: string; readonly reason: string };

export type Message =
  | Result
  | { readonly type: 'began'; readonly title: string }
  | { readonly type: 'note'; readonly text: string }
  // The test process sends `importing`, `retry` and `held` directly instead of through the reporter, so they can arrive
  // before earlier messages from the reporter.
  | { readonly type: 'importing'; readonly at: number }
  | { readonly type: 'retry'; readonly reason: string }
  | { readonly type: 'held'; readonly by: readonly OpenHandle[] }
  | { readonly type: 'next-file' }
  | { readonly type: 'complete' };

/** An empty test with this title separates the files that share a process. */
export const nextFileTitle = '(next file)';
/** An empty test with this title follows the last file. */
export const endTitle = '(end)';
/** A file that throws while loading is reported as a failed test with this title. */
export const loadTitle = 'the file loads';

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
  // Node reports an uncaught exception as a diagnostic when no running test can be blamed for it.
  if (event.type === 'test:diagnostic' && /^(Error|Warning)/.test(event.data.message))
    return { type: 'note', text: event.data.message };
  if (event.type !== 'test:pass' && event.type !== 'test:fail') return null;
  const { name: title, skip, todo, details } = event.data;
  if (title === nextFileTitle) return { type: 'next-file' };
  if (title === endTitle) return null;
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
  const text = (cause.stack ?? cause.message).replace(/\n +at .*\bnode:.*/g, '');
  return cause.cause === undefined ? text : `${text}\ncaused by ${describe(cause.cause)}`;
}
