/**
 * Checks that the style sheets use only features supported by the browsers in
 * docs/guides/install.md.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { termStyle } from '../../../src/screens/picture/index.ts';
import { reportStyle } from '../../../src/screens/report/report-style.ts';
import { pageParts } from '../../../src/screens/web/page-html.ts';

const styles = {
  page: pageParts('page').style,
  lab: pageParts('lab').style,
  report: termStyle + reportStyle,
};

for (const [name, style] of Object.entries(styles)) {
  test(`the ${name} style sheet uses no CSS feature newer than Safari 16.4`, () => {
    assert.equal(/light-dark\(|&|@scope|@starting-style|\(from /.exec(style)?.[0], undefined);
    const count = (text: string) => style.split(text).length - 1;
    assert.equal(count('user-select:'), 2 * count('-webkit-user-select:'));
  });
}
