/**
 * The public surface: types, help texts, JSON fields, commands, routes and codes. The folder `surface` holds the
 * current report, so that every change shows in review. Each subfolder holds what one release published,
 * all of which must still exist. The subfolders are never regenerated.
 *
 * - After a change: `UPDATE_SURFACE=1 npm test -- releases/surface`
 * - At a release: the same with `FREEZE_SURFACE=<version>`, which adds its folder.
 */

import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { root } from '../style/source-files.ts';
import { lossesOf } from './surface-losses.ts';
import { namesInHelp } from './surface-programs.ts';
import { makeReport, toText } from './surface-report.ts';

const folder = join(root, 'test/product/releases/surface');
const update = 'UPDATE_SURFACE=1 npm test -- releases/surface';

/**
 * For each release, the parts of its public API that the later release eeee35a broke, and that are therefore not
 * checked. docs/operating/upgrade.md lists each.
 */
const contradicted: Readonly<Record<string, RegExp>> = {
  '7d4de23': /\.reason is (no longer )?string$|\.event is "(clientCame|clientLeft|peerMet)"$/,
};

const { files, names } = await makeReport();

const { UPDATE_SURFACE, FREEZE_SURFACE } = process.env;
if (UPDATE_SURFACE) {
  for (const [file, text] of Object.entries(files)) writeFileSync(join(folder, file), text);
}
if (FREEZE_SURFACE) {
  mkdirSync(join(folder, FREEZE_SURFACE));
  writeFileSync(join(folder, FREEZE_SURFACE, 'names.txt'), toText(names));
  writeFileSync(join(folder, FREEZE_SURFACE, 'types.txt'), files['types.txt']);
}

function read(...path: string[]): string {
  return readFileSync(join(folder, ...path), 'utf8').replaceAll('\r', '');
}

/** Returns the lines that only one text has, marked as in a diff. */
function differences(before: string, now: string): string[] {
  const onlyIn = (text: string, other: string, mark: string) => {
    const rest = other.split('\n');
    return text.split('\n').flatMap((line) => {
      const at = rest.indexOf(line);
      if (at >= 0) rest.splice(at, 1);
      return at >= 0 ? [] : [`${mark} ${line}`];
    });
  };
  return [...onlyIn(before, now, '-'), ...onlyIn(now, before, '+')];
}

for (const [file, text] of Object.entries(files)) {
  test(`the public API report surface/${file} is up to date`, () => {
    const reported = existsSync(join(folder, file)) ? read(file) : '';
    if (reported === text) return;
    const advice = `The public surface has changed. If that is intended, run this and commit the report: ${update}`;
    assert.fail([advice, ...differences(reported, text)].join('\n'));
  });
}

const releases = readdirSync(folder).filter((name) => !name.endsWith('.txt'));

for (const release of new Set(['7d4de23', 'eeee35a', '0.2.0', '0.3.0', '0.4.0', ...releases])) {
  test(`every public type, flag, command and field of release ${release} still exists`, () => {
    const present = new Set(names);
    const published = read(release, 'names.txt').trimEnd().split('\n');
    const lost = [
      ...published.filter((name) => !present.has(name)),
      ...lossesOf(read(release, 'types.txt'), files['types.txt']),
    ].filter((name) => !contradicted[release]?.test(name));
    const advice = `Programs written against ${release} rely on these. Bring them back, as deprecated aliases if need be:`;
    if (lost.length > 0) assert.fail([advice, ...lost].join('\n'));
  });
}

const released = `
  type Fault = { type: 'ok' } | { type: 'slow'; delayMs: number };
  export declare class Cluster {
    nodes(): Promise<{ id: string; role: 'leader' | 'follower' }[]>;
    disk(fault: Fault, options?: { force?: boolean }): void;
    wait(timeoutMs?: number): void;
  }
  export {};`;

const changes: readonly (readonly [from: string, to: string, ...losses: string[]])[] = [
  ['Fault', 'DiskFault'],
  ['id: string', 'id: string; term: number'],
  ['timeoutMs?: number', 'timeoutMs?: number | object, what?: string'],
  ['class Cluster', 'class Other', 'Cluster is gone'],
  ['wait(', 'waitFor(', 'Cluster.wait is gone'],
  ['id: string;', '', 'Cluster.nodes().id is gone'],
  [" | 'follower'", '', 'Cluster.nodes().role is no longer "follower"'],
  ["{ type: 'ok' } | ", '', 'Cluster.disk(fault) is no longer of type "ok"'],
  ['force?: boolean', 'isForced?: boolean', 'Cluster.disk(options).force is gone'],
  ['force?: boolean', 'force?: boolean; id: string', 'Cluster.disk(options).id is now required'],
  ['force?: boolean', 'force: boolean', 'Cluster.disk(options).force is no longer undefined'],
  ['timeoutMs?: number', 'options?: object', 'Cluster.wait(timeoutMs) is no longer number'],
  ['timeoutMs?: number', '', 'Cluster.wait(timeoutMs) is gone'],
];

test('the API compatibility check reports breaking changes to type declarations, but not additions or internal renames', () => {
  for (const [from, to, ...losses] of changes) {
    assert.deepEqual(lossesOf(released, released.replaceAll(from, to)), losses, `${from} to ${to}`);
  }
});

test('namesInHelp extracts the arguments, flags and flag choices from a help text', () => {
  const help = `Usage: up [options] <a> [b]

Options:
  -n, --nodes <count>  how many, see --name
  --reads <mode>       how to read (choices: "lease",
                       "local", default: "lease")`;
  const names = [
    'argument 1',
    'argument 2',
    '-n',
    '--nodes',
    '--reads',
    '--reads lease',
    '--reads local',
  ];
  assert.deepEqual(namesInHelp('up', help), ['up', ...names.map((name) => `up ${name}`)]);
});
