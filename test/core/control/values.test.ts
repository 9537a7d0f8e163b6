/** Tests the parsing of sizes, durations, fractions, ranges and names in options. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { checkDashes } from '../../../src/core/control/values/dashes.ts';
import { matchName } from '../../../src/core/control/values/names.ts';
import * as kinds from '../../../src/core/control/values/quantities.ts';
import { refusalOf, type ValueKind } from '../../../src/core/control/values/value-kind.ts';
import { fc } from '../../helpers/fast-check.ts';

/** Asserts that each word parses to the expected value, or is rejected with a matching message. */
function check<T>(kind: ValueKind<T>, rows: readonly [words: string, expected: T | RegExp][]) {
  for (const [words, expected] of rows) {
    for (const word of words.split('|')) {
      assert.deepEqual(kind.read(word), expected instanceof RegExp ? null : expected, word);
      if (expected instanceof RegExp) assert.match(refusalOf(kind, word), expected, word);
    }
  }
}

test('size options accept redis.conf units such as mb and binary units such as MiB', () => {
  check(kinds.size, [
    ['512|512b|512 bytes', 512],
    ['2k|2K', 2000],
    ['2kb|2KiB', 2048],
    ['512m|512M', 512_000_000],
    ['512mb|512MB|512 MB|512\u00a0MB|512MiB|512Mi|0.5gb|.5gb', 536_870_912],
    ['1.5g', 1_500_000_000],
    ['1.5gb|1.5 GiB', 1_610_612_736],
    ['1.1kb', 1126],
    ['4.35m', 4_350_000],
    ['1,5gb', /^A comma can mark decimals or thousands, so write 1\.5gb\.$/],
    ['1,000', /so write 1000\.$/],
    ['1,000,000', /so write 1000000\.$/],
    ['1,024mb', /so write 1024mb or 1\.024mb\.$/],
    ['0.5|0.5b', /^That is a fraction of a byte; .* 0\.5mb or 0\.5gb\.$/],
    ['|mb|-1|1e3|5 m b|5constructor|5%|5ms', /^It must be a size/],
  ]);
});

test('a small number without a unit, as in --max-memory 512, triggers a warning that it means bytes', () => {
  assert.equal(
    kinds.sizeWarning('--max-memory', '512'),
    '--max-memory 512 means 512 bytes; write 512mb for megabytes, or 512b if you mean bytes',
  );
  for (const word of ['512b', '1kb', '1048576']) assert.equal(kinds.sizeWarning('-', word), null);
});

test("a duration accepts units, and a plain number uses the option's default unit", () => {
  check(kinds.durationInMs, [
    ['100|1e2|100ms|100 MS|0.1s', 100],
    ['0.5|0.5ms', 0.5],
    ['1.1s', 1100],
    ['1m|1 min|60 seconds|1:00', 60_000],
    ['1,5s', /so write 1\.5s\.$/],
    ['1,000', /so write 1000 or 1\.000\.$/],
    ['0,250', /so write 0\.250\.$/],
    ['|ms|5x|5mb|-5s|1s1s|1m30', /^It must be a number of milliseconds/],
  ]);
  check(kinds.durationInSeconds, [
    ['90|90s|1.5m|1m 30s', 90],
    ['0.1|100ms', 0.1],
  ]);
  check(kinds.wholeDuration, [
    ['0', 0],
    ['1500|1500ms|1.5s|1.5004s', 1500],
    ['1m30s|1:30', 90_000],
    ['1h2m3s4ms', 3_723_004],
    ['1:02:03.5', 3_723_500],
    ['1.5', /for seconds, write 1\.5s\.$/],
    ['|soon|-1|1:3|30s1m', /^It must be a time/],
  ]);
});

test('a duration range accepts a hyphen, a dash or dots as its separator', () => {
  check(kinds.durationRange, [
    ['300-600|300..600|300...600|300–600|300…600|300 - 600', [300, 600]],
    ['300ms..600ms|300-600ms|300-600 ms|0.3..0.6s|300ms-0.6s', [300, 600]],
    ['1-2s|1s..2000', [1000, 2000]],
    ['600-300', [600, 300]],
    ['1,000-2,000', /so write 1000-2000 or 1\.000-2\.000\.$/],
    ['|300|300-|..600|300,600|1-2-3|500-2s', /^It must be two times/],
  ]);
});

test('an option that takes a fraction accepts both 0.3 and 30%', () => {
  check(kinds.share, [
    ['0.3|.3|30%|30 %', 0.3],
    ['1|100%', 1],
    ['0.7%', 0.007],
    ['30', /^A plain number is a share from 0 to 1; write 30% or 0\.3\.$/],
    ['0,3', /so write 0\.3\.$/],
    ['2,5%', /so write 2\.5%\.$/],
    ['|%|150%|150|-0.1|much', /^It must be a number from 0 to 1/],
  ]);
});

test('equal sizes or durations parse to the same number regardless of unit, spacing and letter case', async () => {
  const style = fc.tuple(fc.constantFrom('', ' ', '\u202f'), fc.boolean());
  const thousandths = fc.nat(9_999_999);
  await fc.assert(
    fc.property(thousandths, thousandths, style, (one, other, [space, isUpper]) => {
      const written = (value: number, unit: string) =>
        `${value}${space}${isUpper ? unit.toUpperCase() : unit}`;
      assert.equal(kinds.size.read(written(one / 1000, 'k')), one);
      assert.equal(kinds.size.read(written(one / 1024, 'mib')), one * 1024);
      assert.equal(kinds.durationInMs.read(written(one / 1000, 's')), one);
      assert.equal(kinds.durationInSeconds.read(written(one, 'ms')), one / 1000);
      assert.equal(kinds.share.read(written((one % 1001) / 10, '%')), (one % 1001) / 1000);
      const [min, max] = [Math.min(one, other), Math.max(one, other)];
      const range = `${written(min, 'ms')}..${written(max / 1000, 's')}`;
      assert.deepEqual(kinds.durationRange.read(range), [min, max]);
    }),
  );
});

test('the error for a very long size, duration or percentage argument does not repeat the argument', () => {
  const word = '1,1'.repeat(100_000);
  for (const kind of [kinds.size, kinds.durationInMs, kinds.durationRange, kinds.share]) {
    assert.equal(kind.read(word), null);
    assert.match(refusalOf(kind, word), /^It must be .{1,100}$/);
  }
});

test('matchName ignores letter case, prefers an exact match, and leaves an ambiguous name unchanged', () => {
  assert.equal(matchName('N1', ['n1', 'n2']), 'n1');
  assert.equal(matchName('N1', ['n1', 'N1']), 'N1');
  assert.equal(matchName('AB', ['ab', 'Ab']), 'AB');
  assert.equal(matchName('N3', ['n1', 'n2']), 'N3');
});

test('a command-line flag typed with a Unicode dash is rejected, but other arguments may contain such dashes', () => {
  const flags = ['--data-dir'];
  for (const word of ['–data-dir', '—data-dir=x', '-–data-dir', '--data\u2011dir', '−data-dir']) {
    assert.throws(() => checkDashes(word, flags), /dash, which slides .*; type --data-dir$/, word);
  }
  for (const word of ['--data-dir=a–b', '–draft', 'data–dir', '–']) checkDashes(word, flags);
});
