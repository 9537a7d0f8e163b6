/**
 * Tests a class vote with a presenter's page and a student's phone, from the invitation to the
 * report.
 */

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { setTimeout as pause } from 'node:timers/promises';
import { LessonController } from '../../../src/screens/lesson/index.ts';
import { WebServer } from '../../../src/screens/web/index.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';
import { FakeCluster } from '../lesson/fake-cluster.ts';
import { quiz } from '../lesson/quiz.ts';
import { newPage, openBrowser } from './browser.ts';
import { FakeSource } from './fake-source.ts';

const options = { skip: missing('chromium'), timeout: 300_000 };

test(
  'in a class quiz, a student cannot vote twice by reloading, and sees vote counts only after the answer is revealed',
  options,
  async (t) => {
    const cluster = Object.assign(new FakeCluster(), { untilChange: () => pause(20) });
    const lessons = endWithTest(t, new LessonController({ lessons: [quiz], cluster, pace: null }));
    const source = Object.assign(new FakeSource(), { lessons });
    const server = await endWithTest(
      t,
      WebServer.start({ backend: source, host: '127.0.0.1', port: 0 }),
    );
    lessons.take({ type: 'begin', name: 'quiz' });
    const browser = await openBrowser(t);
    const [page, phone] = [await newPage(browser), await newPage(browser)];
    await page.goto(server.address.presenter);
    // The page removes the access token from the address bar, but must still have the token after the tab is reloaded.
    await page.waitForURL(({ hash }) => hash === '');
    await page.reload();
    await page.getByRole('button', { name: 'Invite' }).click();
    await page.getByText('Phones cannot reach this page').waitFor();
    await phone.setViewportSize({ width: 390, height: 844 });
    await phone.goto(await page.getByRole('dialog').getByRole('link').innerText());
    await page.keyboard.press('Escape');

    await phone.getByRole('button', { name: '1 One' }).click();
    await page.getByText('1 of 1 voted').waitFor();
    await phone.reload();
    await phone.getByRole('button', { name: '1 One', pressed: true }).waitFor();
    await phone.getByRole('button', { name: '2 Two' }).click();
    assert.equal(await page.locator('.choice-votes').count(), 0);
    await page.getByRole('button', { name: 'Tally' }).click();
    await page.getByRole('button', { name: '2 Two 1' }).waitFor();
    assert.equal(await phone.locator('.choice-votes').count(), 0);

    await page.keyboard.press('1');
    await page.getByRole('button', { name: 'See what happens' }).click();
    await page.getByRole('button', { name: '✗ One your choice 0' }).waitFor();
    await phone.getByRole('button', { name: '✓ Two your choice, and right 1' }).waitFor();
    for (const name of ['Next: Say', 'See what happens', 'Finish']) {
      await page.getByRole('button', { name }).click();
    }
    await phone.getByText('1 of 1 prediction right').waitFor();
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Download the report' }).click();
    assert.match(
      readFileSync(await (await download).path(), 'utf8'),
      /Two: 1\n[\s\S]*I chose: One \(wrong\)/,
    );
  },
);
