/** The command line of the test runner. Watching, debugging and coverage are left to `node --test`. */

import { Command } from 'commander';
import { type Tier, tiers } from './choose-files.ts';

export interface Options {
  readonly names: string[];
  readonly tiers: readonly Tier[];
  readonly isPure: boolean;
  /** The titles of the tests to leave out. */
  readonly leftOut: readonly string[];
}

const examples = `
Examples:
  npm test -- raft e2e/failover
  npm test -- --slow library

To filter, watch or debug single files, use Node's own runner:
  node --test --watch --test-name-pattern "is not elected" test/core/raft/election.test.ts`;

/** Parses the arguments. Exits after `--help`, and exits with code 2 on invalid arguments. */
export function parseOptions(args: readonly string[]): Options {
  const command = new Command('npm test --')
    .description('Builds the programs and runs the tests, by default the quick tier.')
    .argument('[names...]', 'groups, folders and files of "test"; a path may leave out its group')
    .option('--quick', 'run the quick tier')
    .option('--slow', 'run the slow tier')
    .option('--nightly', 'run the nightly tier')
    .option('--pure', 'run only the tests that need no threads, sockets or files')
    .option('--without <title>', 'leave out the test with this title', addTitle)
    .addHelpText('after', examples)
    .showHelpAfterError('"npm test -- --help" lists the options.')
    .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))
    .parse(args, { from: 'user' });
  const given = command.opts();
  const givenTiers = tiers.filter((tier) => given[tier]);
  return {
    names: command.args,
    tiers: givenTiers.length > 0 ? givenTiers : ['quick'],
    isPure: given.pure === true,
    leftOut: given.without ?? [],
  };
}

function addTitle(title: string, earlier: readonly string[] = []): string[] {
  return [...earlier, title];
}
