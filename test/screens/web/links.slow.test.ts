/**
 * Tests that the simulation page keeps its state in the URL, so that reloads and links work on a
 * static site.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { DocumentServer, pageDocument } from '../../../src/screens/web/index.ts';
import { until } from '../../helpers/leto.ts';
import { type CleanupScope, endWithTest } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';
import { newPage, openBrowser } from './browser.ts';
import { quizText } from './quiz-lesson.ts';

const options = { skip: missing('chromium'), timeout: 300_000 };

async function openSite(t: CleanupScope, fragment: string, baseUrl: string | null): Promise<Page> {
  const page = await newPage(await openBrowser(t));
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  const document = pageDocument({ quiz: quizText }, baseUrl);
  const { address } = await endWithTest(t, DocumentServer.start({ document, fragment, port: 0 }));
  await page.goto(address);
  return page;
}

test(
  'reloading the page restores the simulation and the selected position on its timeline',
  options,
  async (t) => {
    const page = await openSite(t, '', null);
    await page.getByRole('button', { name: /^n\d .* leader$/ }).waitFor();
    assert.equal(new URL(page.url()).hash, '');
    await page.keyboard.press('L');
    await page.waitForURL(/#world=2\./);
    await page.getByLabel('Go to a time').press('Home');
    await page.waitForURL(/&at=0$/);
    await page.reload();
    await page.getByRole('button', { name: 'Back to the end' }).click();
    await page.getByRole('button', { name: / dead$/ }).waitFor();
    await page.getByRole('button', { name: 'More' }).click();
    await page.getByRole('button', { name: 'Copy link' }).click();
    await page.getByRole('dialog').getByText('It works only on this device.').waitFor();
  },
);

test(
  'double clicks act once, "What next?" answers in sight, and neither a reload nor a lesson loses a branch',
  options,
  async (t) => {
    const page = await openSite(t, '', null);
    await page.setViewportSize({ width: 1280, height: 720 });
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    const branches = async () => {
      await page.getByLabel('Branch').waitFor();
      return page.getByLabel('Branch').getByRole('option').count();
    };
    await button('More').dblclick();
    await button('Partition').dblclick();
    await button('Heal').waitFor();
    await button('What next?').click();
    const answer = await page.locator('.prediction').last().boundingBox();
    const column = await page.locator('aside').boundingBox();
    assert.ok(answer && column && answer.y + answer.height <= column.y + column.height);
    await page.getByLabel('Go to a time').press('Home');
    await button('Continue from here').click();
    await until(() => page.evaluate('history.state !== null'));
    await page.reload();
    assert.equal(await branches(), 2);
    await page.getByLabel('Lesson').selectOption('quiz');
    await page.waitForURL(/#lesson=quiz/);
    await page.goBack();
    assert.equal(await branches(), 2);
    await page.getByLabel('Branch').selectOption('0');
    await button('Heal').waitFor();
  },
);

test(
  "a page reload and a copied link both keep the current lesson step and the student's quiz answers",
  options,
  async (t) => {
    const base = 'https://example.org/raft/';
    const page = await openSite(t, '#lesson=quiz&step=2&predictions=1b).', base);
    const lesson = page.getByRole('region', { name: 'Lesson' });
    await lesson.getByRole('heading', { name: /Write b/ }).waitFor();
    await lesson.getByText('It accepts').click();
    const fragment = '#lesson=quiz&step=3&predictions=1b-2a&v=5';
    await page.keyboard.press('Enter');
    await lesson.getByRole('button', { name: /^Next: Write c/ }).click();
    await page.waitForURL(({ hash }) => hash === fragment);
    await page.reload();
    await lesson.getByRole('heading', { name: /Write c/ }).waitFor();
    await page.getByRole('button', { name: 'More' }).click();
    await page.getByRole('button', { name: 'Copy link' }).click();
    await page.getByRole('button', { name: 'Copied' }).waitFor();
    assert.equal(await page.evaluate('navigator.clipboard.readText()'), base + fragment);
  },
);
