/** GEOSEARCH, GEORADIUS and their relatives, which find members in an area. */

import {
  arrayReply,
  type ByteString,
  bulkReply,
  integerReply,
  type Reply,
} from '../../../base/index.ts';
import { type Args, numberOf, type OptionReaders, readOptions } from '../../arguments/arguments.ts';
import { basesOf, type CommandSpec, twoKeys } from '../../command-spec/command.ts';
import { longElementsOfKey, longElementsOfKeys } from '../../costs/size-estimates.ts';
import { int64Min } from '../../numbers/integers.ts';
import { refuseCommand } from '../../replies/refusal.ts';
import type { RuleSet } from '../../rule-sets.ts';
import type { Store } from '../../store/store.ts';
import { SortedSet } from '../../values/sorted-set.ts';
import { distanceReply, placeReply, readLength, readPlace, readUnit } from './arguments.ts';
import { type Place, placeOf } from './geohash.ts';
import { type Area, countNear, type Found, findIn } from './search-area.ts';

/** The syntax of one geo search command, such as GEOSEARCH or GEORADIUS. */
interface Form extends Required<Pick<CommandSpec, 'name' | 'arity' | 'since' | 'summary'>> {
  /** How the search center is given: by FROMLONLAT or FROMMEMBER, by plain coordinates, or by a plain member name. */
  readonly center: 'option' | 'place' | 'member';
  /** Whether the result is stored in a key: never, only with a STORE option, or always. */
  readonly stores: 'never' | 'option' | 'always';
}

interface Search {
  readonly rules: RuleSet;
  center: Place | 'missing' | null;
  shape: Area['shape'] | null;
  /** The length in metres of the unit used for distances in the reply. */
  unitM: number;
  order: 'asc' | 'desc' | null;
  /** The most members to return; 0 for all. */
  count: number;
  /** The ANY option: return the first `count` matches found, instead of the closest ones. */
  isAny: boolean;
  readonly shown: Set<'withdist' | 'withhash' | 'withcoord'>;
  storedIn: ByteString | null;
  storesDistances: boolean;
}

function placeOfMember(set: SortedSet | undefined, member: ByteString): Place | 'missing' {
  if (!set) return 'missing';
  const score = set.scoreOf(member);
  return score === undefined
    ? refuseCommand('ERR could not decode requested zset member')
    : placeOf(score);
}

function setRadius(search: Search, radius: ByteString, unit: ByteString): void {
  const length = readLength(radius, 'radius', search.rules);
  if (length < 0) refuseCommand('ERR radius cannot be negative');
  search.unitM = readUnit(unit);
  search.shape = { type: 'circle', radiusM: length * search.unitM };
}

function setBox(search: Search, width: ByteString, height: ByteString, unit: ByteString): void {
  const [across, up] = [
    readLength(width, 'width', search.rules),
    readLength(height, 'height', search.rules),
  ];
  if (across < 0 || up < 0) refuseCommand('ERR height or width cannot be negative');
  search.unitM = readUnit(unit);
  const [widthM, heightM] = [across * search.unitM, up * search.unitM];
  search.shape = { type: 'box', widthM, heightM };
}

function readSearch(words: Args, form: Form, set: SortedSet | undefined, rules: RuleSet): Search {
  const search: Search = {
    rules,
    center: null,
    shape: null,
    unitM: 1,
    order: null,
    count: 0,
    isAny: false,
    shown: new Set(),
    storedIn: null,
    storesDistances: false,
  };
  const { center, stores } = form;
  let options = words;
  if (center === 'place') {
    search.center = readPlace(search.rules, words[0], words[1]);
    setRadius(search, words[2] ?? '', words[3] ?? '');
    options = words.slice(4);
  } else if (center === 'member') {
    search.center = placeOfMember(set, words[0] ?? '');
    if (set) setRadius(search, words[1] ?? '', words[2] ?? '');
    options = words.slice(3);
  }
  readOptions(options, {
    ...commonReaders(search),
    ...(center === 'option' && areaReaders(search, set)),
    ...(stores !== 'never' && storeReaders(search, stores === 'option')),
  });
  return search;
}

function commonReaders(search: Search): OptionReaders {
  return {
    withdist: () => search.shown.add('withdist'),
    withhash: () => search.shown.add('withhash'),
    withcoord: () => search.shown.add('withcoord'),
    any: () => {
      search.isAny = true;
    },
    asc: () => {
      search.order = 'asc';
    },
    desc: () => {
      search.order = 'desc';
    },
    count: (next) => {
      search.count = numberOf(next());
      if (search.count <= 0) refuseCommand('ERR COUNT must be > 0');
    },
  };
}

function areaReaders(search: Search, set: SortedSet | undefined): OptionReaders {
  let [centerOption, shapeOption] = ['', ''];
  const choose = (chosen: string, option: string) =>
    chosen === '' || chosen === option ? option : refuseCommand('ERR syntax error');
  return {
    frommember: (next) => {
      const member = next();
      centerOption = choose(centerOption, 'member');
      search.center = placeOfMember(set, member);
    },
    fromlonlat: (next) => {
      const [longitude, latitude] = [next(), next()];
      centerOption = choose(centerOption, 'place');
      search.center = readPlace(search.rules, longitude, latitude);
    },
    byradius: (next) => {
      const [radius, unit] = [next(), next()];
      shapeOption = choose(shapeOption, 'circle');
      setRadius(search, radius, unit);
    },
    bybox: (next) => {
      const [width, height, unit] = [next(), next(), next()];
      shapeOption = choose(shapeOption, 'box');
      setBox(search, width, height, unit);
    },
  };
}

/** `takesKey` is false for GEOSEARCHSTORE, whose destination is its first argument. */
function storeReaders(search: Search, takesKey: boolean): OptionReaders {
  const storeReader = (storesDistances: boolean) => (next: () => ByteString) => {
    if (takesKey) search.storedIn = next();
    search.storesDistances = storesDistances;
  };
  return { store: takesKey && storeReader(false), storedist: storeReader(true) };
}

function checkSearch(search: Search, { name, center, stores }: Form): void {
  if (search.storedIn !== null && search.shown.size > 0)
    refuseCommand(
      `ERR ${stores === 'always' ? 'GEOSEARCHSTORE' : 'STORE option in GEORADIUS'} is not compatible with ` +
        'WITHDIST, WITHHASH and WITHCOORD options',
    );
  if (center === 'option' && !search.center)
    refuseCommand(`ERR exactly one of FROMMEMBER or FROMLONLAT can be specified for ${name}`);
  if (center === 'option' && !search.shape)
    refuseCommand(`ERR exactly one of BYRADIUS and BYBOX can be specified for ${name}`);
  if (search.isAny && search.count === 0)
    refuseCommand('ERR the ANY argument requires COUNT argument');
}

function select(set: SortedSet | undefined, search: Search): Found[] {
  const { center, shape, count, isAny } = search;
  if (!set || !center || center === 'missing' || !shape) return [];
  const found = findIn(set, { center, shape }, isAny ? count : undefined);
  const order = search.order ?? (count > 0 && !isAny ? 'asc' : null);
  const sign = order === 'desc' ? -1 : 1;
  if (order) found.sort((a, b) => sign * (a.distanceM - b.distanceM));
  return count > 0 ? found.slice(0, count) : found;
}

/** Formats a score for WITHHASH. ZADD can store any score, so it may be fractional or exceed 64 bits. */
function hashReply(score: number): Reply {
  return integerReply(Math.abs(score) < 2 ** 63 ? BigInt(Math.trunc(score)) : int64Min);
}

function describe({ key, value, place, distanceM }: Found, { shown, unitM }: Search): Reply {
  if (shown.size === 0) return bulkReply(key);
  return arrayReply([
    bulkReply(key),
    ...(shown.has('withdist') ? [distanceReply(distanceM / unitM)] : []),
    ...(shown.has('withhash') ? [hashReply(value)] : []),
    ...(shown.has('withcoord') ? [placeReply(place)] : []),
  ]);
}

function prepare(store: Store, args: Args, form: Form) {
  const [key = '', ...words] = form.stores === 'always' ? args.slice(1) : args;
  const set = store.read(key, SortedSet);
  return { set, search: readSearch(words, form, set, store.owner.rules) };
}

/** The estimated time, in microseconds, to check that one member is in the search area and to format it. */
const visitsPerMember = 4;
/** A search with ANY usually ends early, so its estimate tries it on this many members. */
const probedMembersMax = 32;

/** Estimates the cost of a search (see command-spec/command-cost.ts). Throws the same parse errors as the search itself. */
function estimateSearch(store: Store, args: Args, form: Form): number {
  const { set, search } = prepare(store, args, form);
  const { center, shape, count, isAny } = search;
  if (!set || !center || center === 'missing' || !shape) return 0;
  const area = { center, shape };
  const isProbed = isAny && count <= probedMembersMax && store.owner.rules.chargesReachedElements;
  const endsEarly = isProbed && findIn(set, area, count, probedMembersMax).length === count;
  return visitsPerMember * (endsEarly ? probedMembersMax : countNear(set, area));
}

function runSearch(store: Store, args: Args, form: Form): Reply {
  const { set, search } = prepare(store, args, form);
  if (form.stores === 'always') search.storedIn = args[0] ?? '';
  checkSearch(search, form);
  const found = select(set, search);
  if (search.storedIn === null) return arrayReply(found.map((each) => describe(each, search)));
  const entryOf = ({ hash, key, value, distanceM }: Found) => ({
    hash,
    key,
    value: search.storesDistances ? distanceM / search.unitM : value,
  });
  // Deduplicate: a search of a large area may find a member twice.
  const different = new Map(found.map((each) => [each.key, entryOf(each)]));
  const result = SortedSet.of([...different.values()]);
  store.put(search.storedIn, result);
  return integerReply(result.size);
}

const forms: readonly Form[] = [
  {
    name: 'geosearch',
    center: 'option',
    stores: 'never',
    arity: -7,
    since: '6.2.0',
    summary: 'Finds the places in a circle or box around a point or a stored place.',
  },
  {
    name: 'geosearchstore',
    center: 'option',
    stores: 'always',
    arity: -8,
    since: '6.2.0',
    summary: 'Like GEOSEARCH, but writes the places to a destination key and returns their count.',
  },
  {
    name: 'georadius',
    center: 'place',
    stores: 'option',
    arity: -6,
    since: '3.2.0',
    summary:
      'Finds the places in a circle around a point. Counts as a write, because it can STORE them.',
  },
  {
    name: 'georadius_ro',
    center: 'place',
    stores: 'never',
    arity: -6,
    since: '3.2.10',
    summary: 'Like GEORADIUS without STORE and STOREDIST, so it counts as a read.',
  },
  {
    name: 'georadiusbymember',
    center: 'member',
    stores: 'option',
    arity: -5,
    since: '3.2.0',
    summary:
      'Finds the places in a circle around a stored place. Counts as a write, because it can STORE them.',
  },
  {
    name: 'georadiusbymember_ro',
    center: 'member',
    stores: 'never',
    arity: -5,
    since: '3.2.10',
    summary: 'Like GEORADIUSBYMEMBER without STORE and STOREDIST, so it counts as a read.',
  },
];

/** The estimated time, in microseconds, that every search needs to find the geohash cells around its center. */
const cellsVisits = 12;

function storingFacts(form: Form): Partial<CommandSpec> {
  const { stores } = form;
  if (stores === 'never') return {};
  if (stores === 'always') return { keys: twoKeys, access: ['OW update', 'RO access'] };
  return {
    findKeys: ([key = '', ...words], rules) =>
      [key, readSearch(words, form, undefined, rules).storedIn].filter((each) => each !== null),
    hasMovableKeys: true,
    access: ['RO access', 'OW update'],
    event: 'georadiusstore',
  };
}

const { read, write } = basesOf('geo');

function searchCommand(form: Form): CommandSpec {
  const { name, arity, since, summary, stores } = form;
  const isWrite = stores !== 'never';
  return {
    ...(isWrite ? write : read),
    name,
    arity,
    since,
    summary,
    ...storingFacts(form),
    cost: {
      elements: (store, args) => estimateSearch(store, args, form),
      sizes: [
        () => cellsVisits,
        ...(isWrite ? [stores === 'always' ? longElementsOfKeys : longElementsOfKey] : []),
      ],
      multiplies: isWrite,
      inScripts: ['thorough', 'tree', 'estimated', 'slow', 'coordinates'],
    },
    run: (store, args) => runSearch(store, args, form),
  };
}

export const geoSearchCommands: readonly CommandSpec[] = forms.map(searchCommand);
