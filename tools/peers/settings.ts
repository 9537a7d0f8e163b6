/** The flags of `bench:peers`. */

import { Command, InvalidArgumentError, Option } from 'commander';
import type { Address } from '../../src/core/control/index.ts';
import { newKeyPrefix, plainKeyPrefix } from '../../src/programs/check/index.ts';
import { missing } from '../../test/helpers/tools.ts';
import { type Build, buildIn, thisBuild } from './builds.ts';
import { keysMax } from './load.ts';

export interface PeerSettings {
  readonly only?: readonly string[];
  /** How often each measurement is repeated. If this is not set, each section of the benchmark uses its own default. */
  readonly rounds?: number;
  readonly seconds: number;
  readonly keys: readonly number[];
  /** The commands and groups of commands that the sweep times. If this is not set, it times all. */
  readonly commands?: readonly string[];
  /** How many elements the sweep's small values have. */
  readonly elements: number;
  readonly against: readonly { readonly name: string; readonly address: Address }[];
  /** The start of each key. With `against` it is random, on all servers alike, so that no key of a user is touched. */
  readonly keyPrefix: string;
  /** This clone's build, followed by the baseline if there is one. */
  readonly builds: readonly Build[];
  readonly nodes: number;
  readonly transport: string;
  readonly hasRedis: boolean;
  readonly hasEtcd: boolean;
}

function wholeNumber(min: number, max: number): (text: string) => number {
  return (text) => {
    if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text);
    throw new InvalidArgumentError(`Give a whole number from ${min} to ${max}.`);
  };
}

function parseSeconds(text: string): number {
  if (Number(text) > 0 && Number(text) <= 60) return Number(text);
  throw new InvalidArgumentError('Give a number above 0, up to 60.');
}

function addServer(text: string, servers: PeerSettings['against']): PeerSettings['against'] {
  const [, name, host, port] = /^(?:([\w .-]+)=)?\[?([\w.:-]+?)\]?:(\d+)$/.exec(text) ?? [];
  if (!host || !port) throw new InvalidArgumentError('Give host:port, or name=host:port.');
  return [
    ...servers,
    { name: name ?? text, address: { host, port: wholeNumber(1, 65_535)(port) } },
  ];
}

function parseBaseline(folder: string): Build {
  try {
    return buildIn(folder, 'baseline');
  } catch {
    throw new InvalidArgumentError('Give a clone of leto-cluster in which `npm ci` has run.');
  }
}

/** Parses the command line. Exits the process after `--help` or an invalid flag. */
export function readPeerSettings(sections: readonly string[]): PeerSettings {
  const { baseline, ...flags } = new Command('npm run bench:peers --')
    .description('Measures the tables of docs/performance.md.')
    .addOption(new Option('--only <section...>', 'run only these sections').choices(sections))
    .option('--rounds <count>', 'rounds per figure (default: 1 to 15)', wholeNumber(1, 100))
    .option('--seconds <count>', 'length of a load; waits scale with it', parseSeconds, 1)
    .option(
      '--keys <counts>',
      'sizes for restart, with commas; the smallest also limits the other sections',
      (text) => text.split(',').map(wholeNumber(1, keysMax)),
      [100_000, 1_000_000],
    )
    .option(
      '--commands <name...>',
      'limit the sweep to these commands or groups, such as sorted-set',
    )
    .option('--elements <count>', "size of the sweep's small values", wholeNumber(20, 2000), 100)
    .option('--against <[name=]host:port>', 'another RESP server, repeatable', addServer, [])
    .option('--baseline <folder>', 'a clone of another version, to compare with', parseBaseline)
    .option('-n, --nodes <count>', 'nodes of our cluster', wholeNumber(3, 9), 3)
    .addOption(
      new Option('--transport <kind>', 'transport between our nodes')
        .choices(['message-port', 'tcp'])
        .default('message-port'),
    )
    .showHelpAfterError()
    .parse()
    .opts<
      Omit<PeerSettings, 'keyPrefix' | 'builds' | 'hasRedis' | 'hasEtcd'> & { baseline?: Build }
    >();
  const builds = baseline ? [thisBuild, baseline] : [thisBuild];
  const keyPrefix = flags.against.length > 0 ? newKeyPrefix('bench') : plainKeyPrefix;
  return {
    ...flags,
    keyPrefix,
    builds,
    hasRedis: !missing('redis-server'),
    hasEtcd: !missing('etcd'),
  };
}
