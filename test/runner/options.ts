/** The command line of the test runner. The options that `node --test` also has keep their meaning. */

import { url as inspectorUrl } from 'node:inspector';
import { fileURLToPath } from 'node:url';
import { Command, InvalidArgumentError } from 'commander';
import { type Tier, tiers } from './choose-files.ts';
import { loadTitle, nextFileTitle } from './reporter.ts';

export interface Options {
  readonly names: string[];
  readonly tiers: readonly Tier[];
  readonly isPure: boolean;
  readonly hasCoverage: boolean;
  /** Node's flags that filter tests. */
  readonly filterFlags: readonly string[];
  /**
   * Whether several test files may run in one process. An empty test marks where each file begins, so this is false if
   * a filter would leave that test out.
   */
  readonly sharesProcesses: boolean;
  /** The flags and environment that test processes need for debugging; null without a debugger. */
  readonly debugging: { readonly nodeFlags: string[]; readonly env: NodeJS.ProcessEnv } | null;
}

const defaultAddress = '127.0.0.1:9229';
const inspectFlag = /^--inspect(-brk|-wait|-thread)?$/;
const breakpoints = fileURLToPath(new URL('breakpoints.cjs', import.meta.url));

const examples = `
Examples:
  npm test -- raft e2e/failover
  npm test -- raft --test-name-pattern "is not elected" --watch
  npm test -- e2e/failover --inspect-brk

Under a debugger, files run one at a time and have no time limit. CONTRIBUTING.md explains how to attach one.`;

function describeCommand(): Command {
  return new Command('npm test --')
    .description('Builds the project and runs its tests, by default the quick tier.')
    .argument('[names...]', 'groups, folders and files of "test"; a path may leave out its group')
    .option('--quick', 'run the quick tier')
    .option('--slow', 'run the slow tier')
    .option('--nightly', 'run the nightly tier')
    .option('--pure', 'run only the tests that need no threads, sockets or files')
    .option('--test-name-pattern <regexp>', 'run only the tests whose title matches', addPattern)
    .option('--test-skip-pattern <regexp>', 'leave out the tests whose title matches', addPattern)
    .option('--test-only', 'run only the tests that have the option "only"')
    .option('--watch', 'build and run again after each change')
    .option('--coverage', 'report which lines ran, in the folder "coverage"')
    .option('--inspect [=[host:]port]', `accept a debugger, by default on ${defaultAddress}`)
    .option('--inspect-wait [=[host:]port]', 'also wait until it attaches')
    .option('--inspect-brk [=[host:]port]', 'also stop at the first line')
    .option(
      '--inspect-thread [=[host:]port]',
      'wait for a debugger in the first thread that reaches a "debugger" statement',
      checkAddress,
    )
    .addHelpText('after', examples)
    .showHelpAfterError('"npm test -- --help" lists the options.')
    .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2));
}

/** Parses the arguments. Exits after `--help`, and exits with code 2 on invalid arguments. */
export function parseOptions(args: readonly string[]): Options {
  // As in Node, an inspector address must follow "=". A separate word after the flag is a test
  // name.
  const words = args.map((arg) => (inspectFlag.test(arg) ? `${arg}=${defaultAddress}` : arg));
  const command = describeCommand().parse(words, { from: 'user' });
  const given = command.opts();
  const { testNamePattern: wanted = [], testSkipPattern: unwanted = [], testOnly } = given;
  const ownTitles = [nextFileTitle, loadTitle].map(
    (title) => `^${title.replace(/[()]/g, '\\$&')}$`,
  );
  const namePatterns: string[] = wanted.length > 0 ? [...wanted, ...ownTitles] : [];
  const givenTiers = tiers.filter((tier) => given[tier]);
  return {
    names: command.args,
    tiers: givenTiers.length > 0 ? givenTiers : ['quick'],
    isPure: given.pure === true,
    hasCoverage: given.coverage === true,
    filterFlags: [
      ...namePatterns.map((pattern) => `--test-name-pattern=${pattern}`),
      ...unwanted.map((pattern: string) => `--test-skip-pattern=${pattern}`),
      ...(testOnly ? ['--test-only'] : []),
    ],
    sharesProcesses:
      !testOnly && !unwanted.some((one: string) => regExpOf(one).test(nextFileTitle)),
    debugging: debuggingOf(words, given.inspectThread),
  };
}

function checkAddress(address: string): string {
  if (!/^(.+:)?\d+$/.test(address)) throw new InvalidArgumentError('Give a port or host:port.');
  return address;
}

function regExpOf(pattern: string): RegExp {
  const [, source = pattern, flags] = /^\/(.*)\/([a-z]*)$/.exec(pattern) ?? [];
  return new RegExp(source, flags);
}

function addPattern(pattern: string, earlier: readonly string[] = []): string[] {
  try {
    regExpOf(pattern);
  } catch (error) {
    throw new InvalidArgumentError((error as Error).message);
  }
  return [...earlier, pattern];
}

function debuggingOf(words: readonly string[], threadAddress?: string): Options['debugging'] {
  const nodeFlags = words.filter((word) => /^--inspect(-brk|-wait)?=/.test(word));
  // An editor that auto-attaches to every process has also attached to this one, so check for that
  // too.
  if (nodeFlags.length === 0 && !threadAddress && inspectorUrl() === undefined) return null;
  const withPreload = (options = '') => `${options} --require ${JSON.stringify(breakpoints)}`;
  const env = {
    NODE_OPTIONS: withPreload(process.env.NODE_OPTIONS),
    LETO_THREAD_OPTIONS: withPreload(process.env.LETO_THREAD_OPTIONS),
    TEST_INSPECT_THREAD: threadAddress,
  };
  return { nodeFlags, env };
}
