/** The random commands that are compared with Redis, in groups that work on the same keys. */

import { bitmapCalls } from './bitmap-calls.js';
import {
  hashCalls,
  lexicalCalls,
  listCalls,
  setCalls,
  sortedSetCalls,
} from './collection-calls.js';
import { geoCalls, hyperLogLogCalls } from './estimate-calls.js';
import { functionCalls } from './function-calls.js';
import { streamCalls, streamGroupCalls } from './stream-calls.js';
import { databaseCalls, dateCalls, keyCalls, stringCalls } from './string-calls.js';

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
  streams: streamCalls,
  'consumer groups': streamGroupCalls,
};
