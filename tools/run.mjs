/** Builds what a tool needs and runs it: `npm run tool -- <name> [arguments]`. Without a name it lists the tools. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { constants } from 'node:os';
import { nextChange } from './next-change.mjs';

// Each step is the path of a Node script, followed by its arguments. The user's arguments are appended to a tool's last
// step.
const build = ['tools/transpile.mjs', 'tools/bundle.mjs'];
const buildWithTestPackages = [...build, 'tools/install.mjs test'];
const usageExitCode = 2;
const vitepress = 'tools/site/node_modules/vitepress/bin/vitepress.js';

/** The steps of the commands that have their own npm script, such as `npm test`. */
const scripts = {
  test: [...build, 'dist/test/runner/run-tests.js'],
  docs: [...build, 'dist/tools/reference/write-pages.js'],
  sim: ['tools/transpile.mjs', 'dist/test/core/sim/run-sim.js'],
  'bench:peers': [...buildWithTestPackages, 'dist/tools/peers/run-peers.js'],
};

const tools = {
  soak: {
    purpose: 'kill nodes again and again under writes, and check that none is lost',
    steps: [...build, 'dist/tools/soak/run-soak.js'],
  },
  application: {
    purpose: 'do the same under a sample web shop',
    steps: [...buildWithTestPackages, 'dist/tools/soak/run-application.js'],
  },
  monkey: {
    purpose: 'press random keys in the terminal UI; needs tmux',
    steps: [...build, 'dist/tools/soak/run-monkey.js'],
  },
  'monkey:page': {
    purpose: 'click at random on the page; needs Chromium',
    steps: [...buildWithTestPackages, 'dist/tools/soak/run-page-monkey.js'],
  },
  fuzz: {
    purpose: 'look for a command or script that throws, or costs far more than it is charged',
    steps: ['tools/transpile.mjs', 'dist/test/core/fuzz/run-fuzz.js'],
  },
  profile: {
    purpose: 'profile a cluster under one load',
    steps: [...buildWithTestPackages, 'dist/tools/profile/run-profile.js'],
  },
  failovers: {
    purpose: "measure the manual's table of clients and faults; needs Redis and redis-py",
    steps: [...buildWithTestPackages, 'dist/test/product/libraries/run-failovers.js'],
  },
  'redis-suite': {
    purpose: "run Redis's own tests from a source tree of Redis; needs tclsh",
    steps: [...build, 'dist/test/product/redis/run-redis-suite.js'],
  },
  'lab:bugs': {
    purpose: 'print how soon the lab catches each planted bug',
    steps: [...build, 'dist/test/lab/harness/run-bugs.js'],
  },
  'lab:luck': {
    purpose: 'print how often the lab gives up on an election that would have ended',
    steps: [...build, 'dist/test/lab/paper/run-luck.js'],
  },
  windows: {
    purpose: 'try the package with a Windows build of Node; needs Wine',
    steps: [...build, 'dist/test/product/windows/run-windows.js'],
  },
  'windows:test': {
    purpose: 'run the quick tests with a Windows build of Node; needs Wine',
    steps: [...build, 'dist/test/product/windows/run-quick-tier.js'],
  },
  native: {
    purpose: 'try the package on this system, with the checks of the tool windows',
    steps: [...build, 'dist/test/product/windows/run-windows.js --native'],
  },
  pictures: {
    purpose: 'retake the pictures of the terminal UI and the page; needs tmux and Chromium',
    steps: [
      ...buildWithTestPackages,
      'tools/install.mjs tools/pictures',
      // Check this tool's types here. The tests cannot, because the packages that it renders with are not installed for
      // them.
      'node_modules/@typescript/native/bin/tsc --project tools/pictures',
      'dist/tools/pictures/run-pictures.js',
    ],
  },
  site: {
    purpose: 'build the documentation site in dist/site/html',
    steps: [
      ...build,
      'tools/declarations.mjs',
      'tools/install.mjs tools/site',
      'dist/tools/site/write-site.js',
      `${vitepress} build docs`,
    ],
  },
  'site:preview': {
    purpose: 'serve the site that was built last',
    steps: ['tools/install.mjs tools/site', `${vitepress} preview docs`],
  },
  tarball: {
    purpose: 'pack the release, and try the tarball in an empty project',
    steps: ['tools/transpile.mjs', 'dist/tools/release/run-tarball.js'],
  },
  publish: {
    purpose: 'publish the release on GitHub and npm; needs gh and both accounts',
    steps: ['tools/transpile.mjs', 'dist/tools/release/run-publish.js'],
  },
};

function usage() {
  const lines = Object.entries(tools).map(
    ([name, { purpose }]) => `  ${name.padEnd(14)}${purpose}`,
  );
  return `Usage: npm run tool -- <name> [arguments]\n\n${lines.join('\n')}\n`;
}

/** Resolves with the exit code. Aborting `signal` kills the current step, and the abort reason names the signal to send. */
async function runSteps(steps, args, signal) {
  let child;
  signal.addEventListener('abort', () => child.kill(signal.reason));
  for (const step of steps) {
    if (signal.aborted) return 1;
    const words = [...step.split(' '), ...(step === steps.at(-1) ? args : [])];
    child = spawn(process.execPath, words, { stdio: 'inherit' });
    const [code] = await once(child, 'exit');
    if (code !== 0) return code ?? 1;
  }
  return 0;
}

function runOnce(steps, args) {
  const run = new AbortController();
  // The terminal sends Ctrl-C to the tool too, which needs time to clean up.
  process.on('SIGINT', () => {});
  for (const signal of ['SIGTERM', 'SIGHUP']) process.on(signal, () => run.abort(signal));
  return runSteps(steps, args, run.signal);
}

/**
 * Runs the steps again after each file change, interrupting a run that is in progress. Stops when the process gets a
 * signal or the tool rejects its arguments.
 */
async function runWatching(steps, args) {
  let run;
  let exitCode;
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'])
    process.on(signal, () => {
      exitCode = 128 + constants.signals[signal];
      run.abort(signal);
    });
  while (exitCode === undefined) {
    run = new AbortController();
    const changed = nextChange(run.signal).then((file) => {
      if (file) process.stdout.write(`\n${file} has changed.\n`);
      run.abort('SIGTERM');
    });
    if ((await runSteps(steps, args, run.signal)) === usageExitCode) {
      exitCode = usageExitCode;
      run.abort();
    }
    if (!run.signal.aborted) process.stdout.write('Waiting for changes. Ctrl-C ends this.\n');
    await changed;
  }
  return exitCode;
}

const [name, ...args] = process.argv.slice(2);
if (name === undefined || name === '--help') {
  process.stdout.write(usage());
} else if (Object.hasOwn(scripts, name) || Object.hasOwn(tools, name)) {
  const isWatching = name === 'test' && args.includes('--watch') && !args.includes('--help');
  const run = isWatching ? runWatching : runOnce;
  process.exitCode = await run(scripts[name] ?? tools[name].steps, args);
} else {
  process.stderr.write(`There is no tool "${name}".\n${usage()}`);
  process.exitCode = usageExitCode;
}
