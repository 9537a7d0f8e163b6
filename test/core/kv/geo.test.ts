/** Transcripts of the geo commands; the replies are those of Redis 7.2. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { arcsine, cosine, sine } from '../../../src/core/kv/commands/geo/trigonometry.ts';
import { encodeReply } from '../../../src/node/resp/index.ts';
import { newMachine } from '../../helpers/machines.ts';
import { play, run } from './transcript.ts';

test('GEOADD stores places that GEOPOS, GEODIST and GEOHASH report as Redis does', () => {
  play(`
    > geoadd s 13.361389 38.115556 Palermo 15.087269 37.502669 Catania
    (integer) 2
    > geoadd s nx 0 0 Palermo
    (integer) 0
    > geoadd s 181 0 x
    (error) ERR invalid longitude,latitude pair 181.000000,0.000000
    > geoadd s 1 2
    (error) ERR wrong number of arguments for 'geoadd' command
    > geopos s Palermo x
    [["13.36138933897018433", "38.11555639549629859"], (nil)]
    > geodist s Palermo Catania
    "166274.1516"
    > geodist s Palermo Catania km
    "166.2742"
    > geodist s Palermo x
    (nil)
    > geodist s Palermo Catania miles
    (error) ERR unsupported unit provided. please use M, KM, FT, MI
    > geohash s Palermo Catania x
    ["sqc8b49rny0", "sqdtr74hyu0", (nil)]
    > zscore s Palermo
    "3479099956230698"
  `);
});

test('GEOSEARCH and GEORADIUS find members in an area', () => {
  play(`
    > geoadd s 13.361389 38.115556 Palermo 15.087269 37.502669 Catania 12.5 41.9 Rome
    (integer) 3
    > geosearch s fromlonlat 15 37 byradius 200 km asc
    ["Catania", "Palermo"]
    > geosearch s frommember Palermo bybox 400 900 km desc withdist
    [["Rome", "427.2716"], ["Catania", "166.2742"], ["Palermo", "0.0000"]]
    > geosearch s fromlonlat 15 37 byradius 200 km asc count 1 withcoord withdist withhash
    [["Catania", "56.4413", (integer) 3479447370796909, ["15.08726745843887329", "37.50266842333162032"]]]
    > geosearch s byradius 200 km
    (error) ERR wrong number of arguments for 'geosearch' command
    > geosearch s fromlonlat 15 37
    (error) ERR wrong number of arguments for 'geosearch' command
    > geosearch s frommember x byradius 1 m
    (error) ERR could not decode requested zset member
    > geosearch x frommember x byradius 1 m
    []
    > georadius s 15 37 100 km
    ["Catania"]
    > georadiusbymember s Palermo 200 km withdist
    [["Palermo", "0.0000"], ["Catania", "166.2742"]]
    > georadius_ro s 15 37 100 km store t
    (error) ERR syntax error
    > georadius s 15 37 200 km store t
    (integer) 2
    > geosearchstore t s fromlonlat 15 37 byradius 100 km
    (integer) 1
    > zrange t 0 -1 withscores
    ["Catania", "3479447370796909"]
    > geosearchstore t s fromlonlat 0 0 byradius 1 m
    (integer) 0
    > exists t
    (integer) 0
  `);
});

test("the geo commands' own sine, cosine and arcsine match JavaScript's Math to within 5e-16", () => {
  for (let angle = -6; angle < 6; angle += 0.0137) {
    assert.ok(Math.abs(sine(angle) - Math.sin(angle)) < 3e-16);
    assert.ok(Math.abs(cosine(angle) - Math.cos(angle)) < 3e-16);
  }
  for (let x = 0; x <= 1; x += 0.0071)
    assert.ok(Math.abs(arcsine(x) - Math.asin(x)) < 5e-16, String(x));
});

test('geo commands return no error for members whose ZADD score is not a valid geohash', () => {
  const machine = newMachine();
  const scores = ['inf', '-inf', '-1', '1.5', '1e300', '1e18', '18446744073709551616'];
  for (const score of scores) run(machine, ['zadd', 'z', score, `m${score}`]);
  run(machine, ['geoadd', 'z', '180', '85', 'corner']);
  const members = [...scores.map((score) => `m${score}`), 'corner'];
  const search = ['georadiusbymember', 'z', 'corner', '90000', 'km', 'withhash', 'withcoord'];
  const calls = [['geopos', 'z', ...members], ['geohash', 'z', ...members], search];
  for (const call of calls) assert.match(encodeReply(run(machine, call), 2), /^\*[1-9]/);
  for (const member of members)
    assert.match(encodeReply(run(machine, ['geodist', 'z', 'corner', member]), 2), /^\$/);
});
