/** GEOADD, GEOPOS, GEODIST and GEOHASH. Places are members of a sorted set, whose scores are geohashes. */

import {
  arrayReply,
  type ByteString,
  bulkReply,
  nullArrayReply,
  nullReply,
  type Reply,
} from '../../../base/index.ts';
import { type Args, checkBy } from '../../arguments/arguments.ts';
import { basesOf, type CommandSpec } from '../../command-spec/command.ts';
import { comparedArguments, encodedPlaces } from '../../costs/size-estimates.ts';
import { refuseSyntax } from '../../replies/refusal.ts';
import type { RuleSet } from '../../rule-sets.ts';
import type { Store } from '../../store/store.ts';
import { SortedSet } from '../../values/sorted-set.ts';
import { addTo, readAddition } from '../sorted-sets/add-command.ts';
import { distanceReply, placeReply, readPlace, readUnit } from './arguments.ts';
import { cellOf, geohashText, placeOf, scoresIn, stepMax } from './geohash.ts';
import { distanceM } from './search-area.ts';

const { read, write } = basesOf('geo');

/** Parses the arguments of GEOADD as the equivalent ZADD. */
function readGeoAddition([key = '', ...words]: Args, rules: RuleSet) {
  const isOption = (word: ByteString) => ['nx', 'xx', 'ch'].includes(word.toLowerCase());
  const optionCount = words.findIndex((word) => !isOption(word));
  const [options, places] = [words.slice(0, optionCount), words.slice(optionCount)];
  const names = options.map((option) => option.toLowerCase());
  if (places.length % 3 !== 0 || (names.includes('nx') && names.includes('xx'))) refuseSyntax();
  const pairs: ByteString[] = [];
  for (let at = 0; at < places.length; at += 3) {
    const cell = cellOf(readPlace(rules, places[at], places[at + 1]), stepMax);
    pairs.push(String(scoresIn(cell)[0]), places[at + 2] ?? '');
  }
  return readAddition([key, ...options, ...pairs], rules);
}

function runGeoDist(store: Store, [key = '', one = '', other = '', unit, ...rest]: Args): Reply {
  if (rest.length > 0) refuseSyntax();
  const meters = unit === undefined ? 1 : readUnit(unit);
  const set = store.read(key, SortedSet);
  const [a, b] = [set?.scoreOf(one), set?.scoreOf(other)];
  if (a === undefined || b === undefined) return nullReply;
  return distanceReply(distanceM(placeOf(a), placeOf(b)) / meters);
}

/** Builds a command such as GEOPOS, which replies with one item per member. Unknown members get `missing`. */
function eachMember(
  name: string,
  summary: string,
  missing: Reply,
  show: (score: number) => Reply,
): CommandSpec {
  return {
    ...read,
    name,
    arity: -2,
    since: '3.2.0',
    summary,
    cost: { elements: null, sizes: [encodedPlaces], inScripts: ['tree', 'slow'] },
    run: (store, [key = '', ...members]) => {
      const set = store.read(key, SortedSet);
      return arrayReply(
        members.map((member) => {
          const score = set?.scoreOf(member);
          return score === undefined ? missing : show(score);
        }),
      );
    },
  };
}

export const geoCommands: readonly CommandSpec[] = [
  {
    ...write,
    name: 'geoadd',
    arity: -5,
    since: '3.2.0',
    summary:
      'Stores named places in a sorted set, with their longitude and latitude encoded as the score.',
    event: 'zadd',
    cost: {
      elements: null,
      sizes: [encodedPlaces, comparedArguments],
      inScripts: ['tree', 'searching', 'slow'],
    },
    check: checkBy(readGeoAddition),
    run: (store, args) => addTo(store, args[0] ?? '', readGeoAddition(args, store.owner.rules)),
  },
  {
    ...read,
    name: 'geodist',
    arity: -4,
    since: '3.2.0',
    summary: 'Measures how far apart two stored places are, in metres unless a unit is given.',
    cost: { elements: null, inScripts: ['tree', 'slow'] },
    run: runGeoDist,
  },
  eachMember(
    'geopos',
    'Decodes the longitude and latitude of each named place.',
    nullArrayReply,
    (score) => placeReply(placeOf(score)),
  ),
  eachMember(
    'geohash',
    'Encodes the position of each named place as geohash text.',
    nullReply,
    (score) => bulkReply(geohashText(placeOf(score))),
  ),
];
