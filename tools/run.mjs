/** Builds what a tool needs and runs it: `npm run tool -- <name> [arguments]`. Without a name it lists the tools. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';

// Each step is the path of a Node script, followed by its arguments. The user's arguments are appended to a tool's last
// step.
const build = ['tools/bundle.mjs'];
const buildWithTestPackages = [...build, 'tools/install.mjs test'];
const usageExitCode = 2;
const vitepress = 'tools/site/node_modules/vitepress/bin/vitepress.js';

/** The steps of the commands that have their own npm script, such as `npm test`. */
const scripts = {
  test: [...build, 'test/runner/run-tests.ts'],
  docs: [...build, 'tools/reference/write-pages.ts'],
  sim: ['test/core/sim/run-sim.ts'],
  'bench:peers': [...buildWithTestPackages, 'tools/peers/run-peers.ts'],
};

const tools = {
  soak: {
    purpose: 'kill nodes again and again under writes, and check that none is lost',
    steps: [...build, 'tools/soak/run-soak.ts'],
  },
  application: {
    purpose: 'do the same under a sample web shop',
    steps: [...buildWithTestPackages, 'tools/soak/run-application.ts'],
  },
  monkey: {
    purpose: 'press random keys in the terminal UI; needs tmux',
    steps: [...build, 'tools/soak/run-monkey.ts'],
  },
  'monkey:page': {
    purpose: 'click at random on the page; needs Chromium',
    steps: [...buildWithTestPackages, 'tools/soak/run-page-monkey.ts'],
  },
  fuzz: {
    purpose: 'look for a command or script that throws, or costs far more than it is charged',
    steps: ['test/core/fuzz/run-fuzz.ts'],
  },
  profile: {
    purpose: 'profile a cluster under one load',
    steps: [...buildWithTestPackages, 'tools/profile/run-profile.ts'],
  },
  failovers: {
    purpose: "measure the manual's table of clients and faults; needs Redis and redis-py",
    steps: [...buildWithTestPackages, 'test/product/libraries/run-failovers.ts'],
  },
  'redis-suite': {
    purpose: "run Redis's own tests from a source tree of Redis; needs tclsh",
    steps: [...build, 'test/product/redis/run-redis-suite.ts'],
  },
  'lab:bugs': {
    purpose: 'print how soon the lab catches each planted bug',
    steps: [...build, 'test/lab/harness/run-bugs.ts'],
  },
  'lab:luck': {
    purpose: 'print how often the lab gives up on an election that would have ended',
    steps: [...build, 'test/lab/paper/run-luck.ts'],
  },
  windows: {
    purpose: 'try the package with a Windows build of Node; needs Wine',
    steps: [...build, 'test/product/windows/run-windows.ts'],
  },
  'windows:test': {
    purpose: 'run the quick tests with a Windows build of Node; needs Wine',
    steps: [...build, 'test/product/windows/run-quick-tier.ts'],
  },
  native: {
    purpose: 'try the package on this system, with the checks of the tool windows',
    steps: [...build, 'test/product/windows/run-windows.ts --native'],
  },
  pictures: {
    purpose: 'retake the pictures of the terminal UI and the page; needs tmux and Chromium',
    steps: [
      ...buildWithTestPackages,
      'tools/install.mjs tools/pictures',
      // Check this tool's types here. The tests cannot, because the packages that it renders with are not installed for
      // them.
      'node_modules/@typescript/native/bin/tsc --project tools/pictures',
      'tools/pictures/run-pictures.ts',
    ],
  },
  site: {
    purpose: 'build the documentation site in dist/site/html',
    steps: [
      ...build,
      'tools/declarations.mjs',
      'tools/install.mjs tools/site',
      'tools/site/write-site.ts',
      `${vitepress} build docs`,
    ],
  },
  'site:preview': {
    purpose: 'serve the site that was built last',
    steps: ['tools/install.mjs tools/site', `${vitepress} preview docs`],
  },
  tarball: {
    purpose: 'pack the release, and try the tarball in an empty project',
    steps: ['tools/release/run-tarball.ts'],
  },
  publish: {
    purpose: 'publish the release on GitHub and npm; needs gh and both accounts',
    steps: ['tools/release/run-publish.ts'],
  },
};

function usage() {
  const lines = Object.entries(tools).map(
    ([name, { purpose }]) => `  ${name.padEnd(14)}${purpose}`,
  );
  return `Usage: npm run tool -- <name> [arguments]\n\n${lines.join('\n')}\n`;
}

/** Resolves with the exit code of the first step that fails, or with 0. */
async function runSteps(steps, args) {
  let child;
  let isStopped = false;
  // The terminal sends Ctrl-C to the tool too, which needs time to clean up.
  process.on('SIGINT', () => {});
  for (const signal of ['SIGTERM', 'SIGHUP'])
    process.on(signal, () => {
      isStopped = true;
      child.kill(signal);
    });
  for (const step of steps) {
    if (isStopped) return 1;
    const words = [...step.split(' '), ...(step === steps.at(-1) ? args : [])];
    child = spawn(process.execPath, words, { stdio: 'inherit' });
    const [code] = await once(child, 'exit');
    if (code !== 0) return code ?? 1;
  }
  return 0;
}

const [name, ...args] = process.argv.slice(2);
if (name === undefined || name === '--help') {
  process.stdout.write(usage());
} else if (Object.hasOwn(scripts, name) || Object.hasOwn(tools, name)) {
  process.exitCode = await runSteps(scripts[name] ?? tools[name].steps, args);
} else {
  process.stderr.write(`There is no tool "${name}".\n${usage()}`);
  process.exitCode = usageExitCode;
}
