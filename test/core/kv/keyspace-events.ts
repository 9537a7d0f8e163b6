/** Collects the keyspace events of commands, in a form that can be compared with those of Redis. */

import { type KeyEvent, KeyEvents } from '../../../src/core/kv/index.ts';
import type { MachineClient } from './transcript.ts';

/** Prints an event as `class name key`, with `@database` after the key unless that is 0. */
export function eventText({
  kind,
  name,
  key,
  database,
}: Omit<KeyEvent, 'kind'> & { kind: string }): string {
  return `${kind} ${name} ${key}${database === 0 ? '' : `@${database}`}`;
}

export function eventsOf(
  client: MachineClient,
  commands: readonly (readonly string[])[],
  reportsMisses = false,
): string[] {
  const heard: string[] = [];
  client.machine.keyspace.events = new KeyEvents((event) => heard.push(eventText(event)));
  client.machine.keyspace.events.reportsMisses = reportsMisses;
  for (const words of commands) client.run(words);
  return heard;
}
