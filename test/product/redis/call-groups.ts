/** The random commands that are compared with Redis, in groups that work on the same keys. */

import { bitmapCalls } from './bitmap-calls.ts';
import {
  hashCalls,
  lexicalCalls,
  listCalls,
  setCalls,
  sortedSetCalls,
} from './collection-calls.ts';
import { geoCalls, hyperLogLogCalls } from './estimate-calls.ts';
import { functionCalls } from './function-calls.ts';
import { largeCollectionCalls, longStringCalls } from './large-calls.ts';
import { streamCalls, streamGroupCalls } from './stream-calls.ts';
import { databaseCalls, dateCalls, keyCalls, stringCalls } from './string-calls.ts';

export const callGroups = {
  strings: stringCalls,
  'expiry times': dateCalls,
  bitmaps: bitmapCalls,
  hyperloglogs: hyperLogLogCalls,
  'geospatial indexes': geoCalls,
  keys: keyCalls,
  databases: databaseCalls,
  functions: functionCalls,
  hashes: hashCalls,
  lists: listCalls,
  sets: setCalls,
  'sorted sets': sortedSetCalls,
  'sorted sets in lexicographic order': lexicalCalls,
  'large collections': largeCollectionCalls,
  'long strings': longStringCalls,
  streams: streamCalls,
  'consumer groups': streamGroupCalls,
};
