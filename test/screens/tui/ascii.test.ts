import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { packageFile } from '../../../src/node/platform/index.ts';
import { phaseGlyphs } from '../../../src/screens/picture/index.ts';
import { hasUnicode, inAscii } from '../../../src/screens/tui/terminal/ascii.ts';
import { paintFor, paintPlain } from '../../../src/screens/tui/terminal/paint.ts';

const asAscii = (text: string) => inAscii(paintPlain)([{ text }]);

test('every symbol that the terminal UI can show becomes one ASCII character', () => {
  const screens = ['tui', 'picture', 'lesson'].map((name) => `src/screens/${name}`);
  for (const folder of [...screens, 'src/core/control', 'lessons']) {
    const path = fileURLToPath(packageFile(folder));
    const files = readdirSync(path, { recursive: true, encoding: 'utf8' });
    for (const file of files.filter((name) => /\.(tsx?|md)$/.test(name))) {
      for (const [symbol] of readFileSync(join(path, file), 'utf8').matchAll(/\P{ASCII}/gu)) {
        assert.match(asAscii(symbol), /^[!-~]$/, `add ${symbol} of ${file} to ascii.ts`);
      }
    }
  }
});

test('each role keeps a distinct symbol in ASCII mode', () => {
  const glyphs = Object.values(phaseGlyphs);
  assert.equal(new Set(glyphs.map(asAscii)).size, glyphs.length);
});

test('ASCII mode replaces symbols such as ★, but keeps colours and letters such as ë', () => {
  const paint = paintFor(24, 'dark');
  assert.equal(
    inAscii(paint)([{ text: '★ Zoë 東京', term: 1 }]),
    paint([{ text: '* Zoë 東京', term: 1 }]),
  );
});

test('hasUnicode is true unless the locale or TERM rules out Unicode', () => {
  for (const [expected, env] of [
    [true, {}],
    [true, { LC_ALL: '', LANG: 'de_DE.utf8@euro', TERM: 'vte-256color' }],
    [true, { LC_CTYPE: 'UTF-8', LANG: 'C' }],
    [false, { LC_ALL: 'C', LC_CTYPE: 'C.UTF-8' }],
    [false, { LANG: 'en_US.ISO-8859-1' }],
    [false, { LANG: 'C.UTF-8', TERM: 'linux' }],
    [false, { TERM: 'vt100-am' }],
  ] as const) {
    assert.equal(hasUnicode(env), expected, JSON.stringify(env));
  }
});

test('a locale that names no charset counts as UTF-8', () => {
  const utf8InGlibc = ['en_IN', 'hi_IN', 'vi_VN', 'sr_RS@latin', 'ca_ES@valencia', 'eo'];
  const utf8OnMacOs = ['en_US', 'UTF-8'];
  for (const locale of [...utf8InGlibc, ...utf8OnMacOs, ''])
    for (const name of ['LC_ALL', 'LC_CTYPE', 'LANG'])
      assert.equal(hasUnicode({ [name]: locale }), true, `${name}=${locale}`);
});

test('a locale that names or implies a charset other than UTF-8 selects ASCII mode', () => {
  for (const LANG of ['C', 'POSIX', 'de_DE@euro', 'ja_JP.eucJP', 'be_BY.CP1251@latin'])
    assert.equal(hasUnicode({ LC_ALL: '', LC_CTYPE: '', LANG }), false, LANG);
});
