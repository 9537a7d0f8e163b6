/**
 * Runs Redis's own test suite against a cluster, in the mode for servers that it has not started:
 * `npm run tool -- redis-suite <path of the source of Redis> [unit ...]`. It needs `tclsh`, and prints for each
 * unit how many tests pass, and which do not. docs/reference/compatibility.md says why.
 */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { startCluster } from '../../../src/programs/library/index.js';
import { reservePorts } from '../../helpers/ports.js';
import { type Ending, Endings, endWithTest, temporaryFolder } from '../../helpers/resources.js';

/** A unit that prints nothing for this long hangs, and is ended. A whole unit may take far longer. */
const silenceMsMax = 600_000;
/** Slow tests, and those of what a cluster has in another way: see docs/reference/compatibility.md. */
const leftOutTags = '-slow -needs:debug -needs:repl -large-memory';
/** How values are held in memory, which Redis shows by OBJECT ENCODING and DEBUG DIGEST. */
const ignored = ['--ignore-encoding', '--ignore-digest'];

/**
 * The first one needs another `maxmemory`, and without it leaves a transaction open, in which all later tests fail. The
 * others wait for ever for what MONITOR does not show: the commands that a script calls.
 */
const skipped = [
  'EXEC fails if there are errors while queueing commands #2',
  'MONITOR can log commands issued by the scripting engine',
  'MONITOR can log commands issued by functions',
].flatMap((title) => ['--skiptest', title]);

/** How many ports the suite tries for itself. */
const suitePortsMax = 32;

const [source, ...wanted] = process.argv.slice(2);
if (source === undefined) throw new Error('give the path of the source of Redis 7.0.15 or 7.2.6');

/** Returns the units of the suite, without those that start servers of their own. */
function unitsIn(path: string): string[] {
  const text = readFileSync(join(path, 'tests/test_helper.tcl'), 'utf8');
  const list = /set ::all_tests \{([^}]*)\}/.exec(text)?.[1] ?? '';
  return list.split(/\s+/).filter((unit) => unit.startsWith('unit/') && !/cluster/.test(unit));
}

/** Where the suite sets what a unit asks for, or up to which size Redis packs a collection. */
const settings = /r config set (\$param \$val\b|\w+-(max|compress)-\S+ [^\s\]};]+)/g;

/**
 * Copies the suite, and lets it go on when such a parameter cannot be set, since few of its tests depend on
 * that. Returns the folder.
 */
function copySuite(t: Ending, path: string): string {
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

/** Returns what the suite prints for a unit, as far as it came. */
async function run(folder: string, unit: string, port: number): Promise<string[]> {
  const place = ['--host', '127.0.0.1', '--port', `${port}`, '--baseport', `${basePort}`];
  const choice = ['--single', unit, '--tags', leftOutTags, '--durable', ...ignored, ...skipped];
  const endings = new Endings();
  const options = { cwd: folder, detached: true } as const;
  const suite = endWithTest(
    endings,
    spawn('tclsh', ['tests/test_helper.tcl', ...place, ...choice], options),
  );
  let output = '';
  suite.stdout.on('data', (chunk) => {
    output += chunk;
    timer.refresh();
  });
  // It starts a process of its own, which has to end with it.
  const end = () => process.kill(-(suite.pid as number), 'SIGKILL');
  const timer = setTimeout(end, silenceMsMax);
  process.once('exit', end);
  await once(suite, 'close');
  process.off('exit', end);
  clearTimeout(timer);
  await endings.run();
  return stripVTControlCharacters(output).split('\n');
}

for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(1));

const endings = new Endings();
// The suite is about commands. With one node each of its writes, which follow one another, waits for less.
const cluster = await endWithTest(endings, startCluster({ nodes: 1 }));
await cluster.waitForReady();
const { port } = await cluster.leader();
const folder = copySuite(endings, source);
/** The parts of the suite talk to each other at one of the ports before this one. */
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
await endings.run();
