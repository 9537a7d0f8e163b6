/**
 * Scripts with the replies that redis-server 7.2 gives to them. `> ` begins a script, `. ` continues it on
 * the next line, and the line after it is the reply. Each runs on its own, with the keys k1 and k2 and the
 * arguments a1 and a2.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { ReplyTree } from '../../product/redis/reply-text.ts';

interface Probe {
  readonly words: readonly string[];
  readonly reply: string;
}

const folder = new URL('probes/', import.meta.url);

/** The names of the files in probes/, each of which holds Lua scripts and the replies that Redis gives to them. */
export const probeFiles = readdirSync(fileURLToPath(folder)).sort();

export function readProbes(file: string): Probe[] {
  const lines = readFileSync(new URL(file, folder), 'latin1').trimEnd().split('\n');
  const probes: Probe[] = [];
  let script: string[] = [];
  for (const line of lines) {
    if (line.startsWith('> ')) script = [line.slice(2)];
    else if (line.startsWith('. ')) script.push(line.slice(2));
    else {
      const words = ['eval', script.join('\n'), '2', 'k1', 'k2', 'a1', 'a2'];
      probes.push({ words, reply: line });
    }
  }
  return probes;
}

/** Prints a reply of RESP2 on one line, as redis-cli does. */
export function showTree(reply: ReplyTree): string {
  if ('items' in reply) return `[${reply.items.map(showTree).join(', ')}]`;
  const { line } = reply;
  if (line === '$-1' || line === '*-1') return '(nil)';
  if (line.startsWith('$')) return JSON.stringify(line.slice(line.indexOf('\r\n') + 2, -2));
  if (line.startsWith(':')) return `(integer) ${line.slice(1)}`;
  return line.startsWith('-') ? `(error) ${line.slice(1)}` : line.slice(1);
}
