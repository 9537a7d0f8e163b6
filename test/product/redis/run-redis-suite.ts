/**
 * Runs Redis's own test suite against a cluster, in the suite's external-server mode: `npm run tool
 * -- redis-suite <path of the source of Redis> [unit ...]`. It needs `tclsh`, and prints for each
 * unit how many tests pass, and which fail. docs/reference/compatibility.md explains the failures.
 */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { startCluster } from '../../../src/programs/library/index.ts';
import { reservePorts } from '../../helpers/ports.ts';
import {
  type CleanupScope,
  Cleanups,
  endWithTest,
  temporaryFolder,
} from '../../helpers/resources.ts';

/** A unit that prints nothing for this long is killed as hung. A whole unit may take far longer. */
const silenceMsMax = 600_000;
/**
 * Excludes slow tests, and tests of features that work differently here: see
 * docs/reference/compatibility.md.
 */
const leftOutTags = '-slow -needs:debug -needs:repl -large-memory';
/** Ignores checks of the in-memory representation, made with OBJECT ENCODING and DEBUG DIGEST. */
const ignored = ['--ignore-encoding', '--ignore-digest'];

/**
 * Tests of Redis's suite that are skipped. The first needs to change `maxmemory`; when that fails, it leaves a
 * transaction open, which breaks all later tests. The others wait forever for MONITOR to show the commands of a script,
 * which ours does not do.
 */
const skipped = [
  'EXEC fails if there are errors while queueing commands #2',
  'MONITOR can log commands issued by the scripting engine',
  'MONITOR can log commands issued by functions',
].flatMap((title) => ['--skiptest', title]);

/** The number of ports that the suite tries for its own use. */
const suitePortsMax = 32;

const [source, ...wanted] = process.argv.slice(2);
if (source === undefined) throw new Error('give the path of the source of Redis 7.0.15 or 7.2.6');

/** Returns the suite's units, except those that start their own servers. */
function unitsIn(path: string): string[] {
  const text = readFileSync(join(path, 'tests/test_helper.tcl'), 'utf8');
  const list = /set ::all_tests \{([^}]*)\}/.exec(text)?.[1] ?? '';
  return list.split(/\s+/).filter((unit) => unit.startsWith('unit/') && !/cluster/.test(unit));
}

/**
 * Matches the CONFIG SET calls in Redis's suite that apply a test file's own configuration, or that set the size limits
 * of compact encodings such as listpacks.
 */
const settings = /r config set (\$param \$val\b|\w+-(max|compress)-\S+ [^\s\]};]+)/g;

/**
 * Copies the suite and patches it to continue when a CONFIG SET call that matches `settings` fails, because few of its
 * tests depend on those parameters. Returns the folder of the copy.
 */
function copySuite(t: CleanupScope, path: string): string {
  const folder = temporaryFolder(t, 'redis-suite');
  cpSync(join(path, 'tests'), join(folder, 'tests'), { recursive: true });
  for (const name of readdirSync(join(folder, 'tests'), { recursive: true, encoding: 'utf8' })) {
    if (!name.endsWith('.tcl')) continue;
    const file = join(folder, 'tests', name);
    const text = readFileSync(file, 'latin1');
    writeFileSync(file, text.replace(settings, 'catch {$&}'), 'latin1');
  }
  return folder;
}

/** Runs a unit and returns its output lines, even if it did not finish. */
async function run(folder: string, unit: string, port: number): Promise<string[]> {
  const place = ['--host', '127.0.0.1', '--port', `${port}`, '--baseport', `${basePort}`];
  const choice = ['--single', unit, '--tags', leftOutTags, '--durable', ...ignored, ...skipped];
  const cleanups = new Cleanups();
  const options = { cwd: folder, detached: true } as const;
  const suite = endWithTest(
    cleanups,
    spawn('tclsh', ['tests/test_helper.tcl', ...place, ...choice], options),
  );
  let output = '';
  suite.stdout.on('data', (chunk) => {
    output += chunk;
    timer.refresh();
  });
  // Kill the whole process group, because the suite starts a child process.
  const end = () => process.kill(-(suite.pid as number), 'SIGKILL');
  const timer = setTimeout(end, silenceMsMax);
  process.once('exit', end);
  await once(suite, 'close');
  process.off('exit', end);
  clearTimeout(timer);
  await cleanups.run();
  return stripVTControlCharacters(output).split('\n');
}

for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(1));

const cleanups = new Cleanups();
// A single node is enough to test commands, and makes the suite's sequential writes faster.
const cluster = await endWithTest(cleanups, startCluster({ nodes: 1 }));
await cluster.waitForReady();
const { port } = await cluster.leader();
const folder = copySuite(cleanups, source);
/**
 * The suite's processes talk to each other through one of the ports just below its base port, so those ports are
 * reserved.
 */
const basePort = (await reservePorts(suitePortsMax)) + suitePortsMax;
let [allPassed, allFailed] = [0, 0];
for (const unit of wanted.length > 0 ? wanted : unitsIn(source)) {
  const lines = await run(folder, unit, port);
  const passed = lines.filter((line) => line.startsWith('[ok]')).length;
  const failed = lines.filter((line) => /^\[(err|exception)\]/.test(line));
  allPassed += passed;
  allFailed += failed.length;
  const isWhole = lines.some((line) => line.includes('The End'));
  process.stdout.write(
    `${unit}: ${passed} passed, ${failed.length} failed${isWhole ? '' : ', did not end'}\n` +
      failed.map((line) => `  ${line}\n`).join(''),
  );
}
process.stdout.write(`${allPassed} passed, ${allFailed} failed\n`);
await cleanups.run();
