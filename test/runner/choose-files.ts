/**
 * Decides which test files run, in which order, and which share a process. File names are relative
 * to the folder `test`, as in `core/raft/election.test.ts`.
 */

import { readFileSync } from 'node:fs';
import { isAbsolute, posix, relative } from 'node:path';
import distance from 'damerau-levenshtein';
import { filesIn } from '../product/style/source-files.ts';

/** A file's name determines its tier: `a.test.ts`, `a.slow.test.ts` or `a.nightly.test.ts`. */
export const tiers = ['quick', 'slow', 'nightly'] as const;

export type Tier = (typeof tiers)[number];

/** The tests in these folders use no sockets, threads or files. */
const pureFolders = [
  ...['base', 'codec', 'telemetry', 'lesson', 'scenarios', 'control', 'lua', 'raft', 'resp'],
  ...['replica', 'world', 'kv'],
];
/**
 * These folders take longest, so they start first. Otherwise one of them would run alone at the
 * end.
 */
const longFolders = [
  'storage',
  'kv',
  'style',
  'releases',
  'server',
  'tui',
  'sim',
  'truth',
  'e2e',
  'web',
  'docs',
  'harness',
  'lesson',
  'picture',
  'runner',
];

/**
 * These files watch the heap grow, so each needs a new process. A heap that earlier tests have enlarged may shrink at
 * any time, which hides the growth.
 */
const freshHeapFiles = ['node/runtime/released-memory.test.ts'];

export class UnknownName extends Error {}

export function tierOf(file: string): Tier {
  return tiers.find((tier) => file.endsWith(`.${tier}.test.ts`)) ?? 'quick';
}

/**
 * Returns `raft` for `core/raft/election.test.ts`. The name is unambiguous, because no two top-level test folders have
 * a subfolder of the same name.
 */
function folderOf(file: string): string {
  return posix.basename(posix.dirname(file));
}

/** Returns all test files, the slowest first. */
export function allFiles(): string[] {
  const rank = (file: string) => {
    if (tierOf(file) === 'nightly') return -1;
    const at = longFolders.indexOf(folderOf(file));
    return at >= 0 ? at : longFolders.length;
  };
  return filesIn('test', '.')
    .filter((file) => file.endsWith('.test.ts'))
    .map((file) => file.slice('test/'.length))
    .sort()
    .sort((a, b) => rank(a) - rank(b));
}

/**
 * Returns the files selected by `names`, or all files of the wanted tiers if there are no names. A
 * folder selects its files in the wanted tiers, or all of its files if it has none in those tiers.
 * A named file is selected regardless of its tier.
 */
export function chooseFiles(all: string[], names: string[], wanted: readonly Tier[]): string[] {
  const isOfTier = (file: string) => wanted.includes(tierOf(file));
  if (names.length === 0) return all.filter(isOfTier);
  const chosen = names.flatMap((name) => {
    const path = withGroup(all, pathOf(name));
    if (all.includes(path)) return [path];
    const files = all.filter((file) => `${file}/`.startsWith(path && `${path}/`));
    const meant = files.length > 0 ? files : all.filter((file) => stemOf(file) === stemOf(path));
    if (meant.length === 0) throw unknownName(all, name);
    return meant.some(isOfTier) ? meant.filter(isOfTier) : meant;
  });
  return all.filter((file) => chosen.includes(file));
}

/**
 * Groups the files so that each group runs in one process. The quick files of a folder share a
 * process, because starting one takes longer than most of them run. A test must therefore undo its
 * mocks.
 */
export function groupsOf(files: readonly string[]): string[][] {
  const groups = new Map<string, string[]>();
  for (const file of files) {
    const isAlone =
      tierOf(file) !== 'quick' || endsWithProcess(file) || freshHeapFiles.includes(file);
    const key = isAlone ? file : folderOf(file);
    groups.set(key, [...(groups.get(key) ?? []), file]);
  }
  return [...groups.values()];
}

/** True if the file's tests share resources that are released only when the process ends. */
function endsWithProcess(file: string): boolean {
  return readFileSync(`test/${file}`, 'utf8').includes('fileScope()');
}

export function isPure(file: string): boolean {
  return pureFolders.includes(folderOf(file)) && tierOf(file) === 'quick';
}

/** True if the file is CPU-bound in its main thread, or is in the quick tier. */
export function isCpuBound(file: string): boolean {
  return tierOf(file) === 'quick' || [...pureFolders, 'sim', 'harness'].includes(folderOf(file));
}

function pathOf(name: string): string {
  const path = (isAbsolute(name) ? relative('.', name) : name).replaceAll('\\', '/');
  return posix
    .normalize(path)
    .replace(/^test(\/|$)/, '')
    .replace(/\/$/, '');
}

/** Adds the top-level test folder to a name that leaves it out: `raft/log` becomes `core/raft/log`. */
function withGroup(all: readonly string[], path: string): string {
  const file = all.find((each) => folderOf(each) === path.split('/')[0]);
  return file ? posix.join(file, '../..', path) : path;
}

function stemOf(file: string): string {
  return file.replace(/(\.slow|\.nightly)?(\.test)?(\.[jt]s)?$/, '');
}

function unknownName(all: readonly string[], name: string): UnknownName {
  const typed = stemOf(pathOf(name));
  const away = (known: string) =>
    Math.min(
      distance(typed, known).steps,
      distance(posix.basename(typed), posix.basename(known)).steps + 1,
    );
  const nearest = [...new Set(all.flatMap((file) => [folderOf(file), stemOf(file)]))]
    .sort((a, b) => away(a) - away(b))
    .slice(0, 3);
  return new UnknownName(
    `no test file or folder is called ${name}; nearest: ${nearest.join(', ')}`,
  );
}
