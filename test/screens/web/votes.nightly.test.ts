/** Presents the workshop on a real cluster while three phones take every choice, and reads the whole projected screen. */

import assert from 'node:assert/strict';
import { createInterface } from 'node:readline';
import { test } from 'node:test';
import { workshop } from '../../../src/screens/lesson/index.ts';
import { Program } from '../../helpers/program.ts';
import { missing } from '../../helpers/tools.ts';
import { newPage, openBrowser, type Page } from './browser.ts';
import { untilFitted } from './measure-page.ts';
import { illegibleInLastRow, nextRest } from './presenting.ts';

const options = { skip: missing('chromium'), timeout: 600_000 };
const phoneCount = 3;
/** The picture gives some of its height to the tally. */
const pixels = { picture: 18, rest: 18 };

async function serve(program: Program, lesson: string): Promise<string> {
  const { stdout } = program.start('lesson', lesson, '--web', '0', '--port', '0');
  assert.ok(stdout);
  for await (const line of createInterface(stdout)) {
    const [address] = /http:\S+/.exec(line) ?? [];
    if (address) return address;
  }
  return assert.fail('the lesson has printed no address');
}

async function vote(page: Page, phones: readonly Page[]): Promise<void> {
  const choices = await page.locator('.choice-text').allInnerTexts();
  for (const [at, phone] of phones.entries()) {
    const text = choices[at % choices.length] ?? '';
    await phone.locator('.choice:enabled', { hasText: text.trim() }).click();
  }
  await page.getByText(`${phoneCount} of ${phoneCount} voted`).waitFor();
  await page.getByRole('button', { name: 'Tally' }).click();
}

/** Returns what cannot be read, in each turn of the rebuttals if there are any. */
async function faultsOf(page: Page): Promise<string[]> {
  const turns = await page.locator('.choice[data-right=false]').count();
  const [faults, rebuttals] = [[], new Set()] as [string[], Set<string>];
  for (let turn = 0; turn < Math.max(1, turns); turn += 1) {
    await untilFitted(page);
    faults.push(...(await illegibleInLastRow(page, pixels)));
    if (turns > 0) rebuttals.add(await page.locator('.rebuttal').innerText());
    await page.keyboard.press('M');
  }
  assert.equal(rebuttals.size, turns);
  return faults;
}

for (const name of workshop.lessons) {
  test(
    `with Projector, the last row can read every screen of ${name}, also the tally and each rebuttal`,
    options,
    async (t) => {
      const browser = await openBrowser(t);
      const page = await newPage(browser);
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await page.goto(await serve(Program.create(t), name));
      await page.getByLabel('Colours').selectOption('projector');
      await page.getByRole('button', { name: 'Invite' }).click();
      const invitation = await page.getByRole('dialog').getByRole('link').innerText();
      await page.getByRole('button', { name: 'Close' }).click();
      const phones = await Promise.all(Array.from({ length: phoneCount }, () => newPage(browser)));
      for (const phone of phones) {
        await phone.emulateMedia({ reducedMotion: 'reduce' });
        await phone.goto(invitation);
      }
      const faults = [];
      for (let place = await nextRest(page, ''); ; place = await nextRest(page, place)) {
        if (await page.locator('.choice:enabled').count()) await vote(page, phones);
        faults.push(...(await faultsOf(page)).map((fault) => `${place}: ${fault}`));
        if (place.endsWith('ended')) break;
        await page.locator('.go:not([aria-disabled=true])').waitFor();
        await page.keyboard.press('Space');
      }
      assert.deepEqual(faults, []);
    },
  );
}
