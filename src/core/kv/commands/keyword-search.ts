/**
 * Looks for a command's keywords without parsing its arguments, and so may take a name or a value for a keyword. Scripts
 * were checked like this before rule set 7, so the results must never change. Like Redis, we also report these keys for a
 * call that is invalid, and that therefore uses none of them.
 */

import type { ByteString } from '../../base/index.ts';
import type { Args } from '../arguments/arguments.ts';

type Search = (args: Args) => readonly ByteString[];

function keyAndDestinations(from: number, ...options: string[]): Search {
  return (args) =>
    args.filter(
      (_, at) => at === 0 || (at > from && options.includes(args[at - 1]?.toLowerCase() ?? '')),
    );
}

function keysAfterStreams(from: number): Search {
  return (args) => {
    const first = args.findIndex((arg, at) => at >= from && arg.toLowerCase() === 'streams') + 1;
    return first === 0 ? [] : args.slice(first, first + Math.ceil((args.length - first) / 2));
  };
}

export const keySearches: ReadonlyMap<string, Search> = new Map([
  ['sort', keyAndDestinations(1, 'store')],
  ['georadius', keyAndDestinations(5, 'store', 'storedist')],
  ['georadiusbymember', keyAndDestinations(4, 'store', 'storedist')],
  ['xread', keysAfterStreams(0)],
  ['xreadgroup', keysAfterStreams(3)],
]);

export function hasBlockBeforeStreams(args: Args): boolean {
  const words = args.map((arg) => (arg.length > 'streams'.length ? '' : arg.toLowerCase()));
  const at = words.indexOf('block');
  return at !== -1 && at < words.indexOf('streams');
}
