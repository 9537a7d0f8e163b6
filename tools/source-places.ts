/** Maps the locations in a stack trace from built code to the TypeScript source. */

import { existsSync, readFileSync } from 'node:fs';
import { SourceMap, type SourceMapping } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** V8 names an ES module by its URL, and a CommonJS module by its path. */
const frame = /^(\s+at (?:.*? \(|async )?)((?:file:\/|\/|[A-Za-z]:\\).*\.c?js):(\d+):(\d+)/gm;

const maps = new Map<string, SourceMap | null>();

/** Returns `text` with the source's file, line and column in each stack frame that has a source map. */
export function withSourcePlaces(text: string): string {
  return text.replace(frame, (whole, start: string, name: string, line, column) => {
    const file = name.startsWith('file:') ? fileURLToPath(name) : name;
    const entry: Partial<SourceMapping> = sourceMapOf(file)?.findEntry(line - 1, column - 1) ?? {};
    const { originalSource, originalLine = 0, originalColumn = 0 } = entry;
    if (!originalSource) return whole;
    const source = join(dirname(file), originalSource);
    return `${start}${source}:${originalLine + 1}:${originalColumn + 1}`;
  });
}

/** Returns the source map beside a built file, or null if there is none. */
export function sourceMapOf(file: string): SourceMap | null {
  const known = maps.get(file);
  if (known !== undefined) return known;
  const path = `${file}.map`;
  const map = existsSync(path) ? new SourceMap(JSON.parse(readFileSync(path, 'utf8'))) : null;
  maps.set(file, map);
  return map;
}
