/** Tests the menus above a teacher's own lesson, which is given with a remote. */

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { test } from 'node:test';
import { Program } from '../../helpers/program.ts';
import { missing } from '../../helpers/tools.ts';
import { newPage, openBrowser } from './browser.ts';

const options = { skip: missing('chromium'), timeout: 300_000 };
const steps = [1, 2, 3, 4, 5, 6].map((number) => `## Mine ${number}\n\nRead.\n`);

test(
  "a menu that was closed leaves the remote's keys to the lesson, and the list offers the teacher's copy",
  options,
  async (t) => {
    const program = Program.create(t);
    const file = join(program.home, '03-election.md');
    writeFileSync(file, `# My election\n\nTeaches.\n\n- version: 6\n\n${steps.join('\n')}`);
    const { stderr } = program.start('lesson', file, '--web', '--json');
    assert.ok(stderr);
    const page = await newPage(await openBrowser(t));
    for await (const line of createInterface({ input: stderr })) {
      const [address] = /http:\S+/.exec(line) ?? [];
      if (address && (await page.goto(address))) break;
    }
    const [lessons, colours] = ['Lesson', 'Colours'].map((name) =>
      page.getByRole('combobox', { name }),
    );
    assert.ok(lessons && colours);
    const shows = (number: number) =>
      page.getByRole('heading', { name: `${number}/6 Mine ${number}` }).waitFor();
    let number = 1;
    for (const menu of [lessons, colours]) {
      for (const key of ['PageDown', 'ArrowRight']) {
        await shows(number);
        await page.locator('button.go:not([aria-disabled=true])').waitFor();
        await menu.click();
        await page.keyboard.press('Escape');
        await page.keyboard.press(key);
        number += 1;
      }
    }
    await shows(number);
    assert.deepEqual(
      [await lessons.inputValue(), await colours.inputValue()],
      ['election', 'system'],
    );

    await lessons.selectOption({ label: 'My election' });
    await shows(1);
  },
);
