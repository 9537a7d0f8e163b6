/** Takes a browser through a lesson, and reads its screen from the last row of a class. */

import type { Page } from './browser.ts';
import { illegibleTexts } from './legible-text.ts';

/** What the last row needs at 1280x720. Only a picture of up to three nodes has room for it everywhere. */
const lastRow = { picture: 20, rest: 18 };
const nodesMax = 3;
const crowdedPicturePixels = 12;

export async function illegibleInLastRow(page: Page, pixels = lastRow): Promise<string[]> {
  const isFew = (await page.locator('.node').count()) <= nodesMax;
  return illegibleTexts(page, isFew ? pixels : { ...pixels, picture: crowdedPicturePixels });
}

/**
 * Skips any running animation until the lesson waits for the student at a new point. Returns that point as the step's
 * title and phase. `before` is the result of the previous call.
 */
export async function nextRest(page: Page, before: string): Promise<string> {
  for (;;) {
    const place = await page.evaluate<string>(`{
      const find = (selector) => document.querySelector(selector);
      find('[data-phase=playing] .go')?.click();
      find('.lesson h2')?.textContent + ' ' + find('.lesson')?.dataset.phase;
    }`);
    if (place !== before && /(asking|answered|ended)$/.test(place)) return place;
    await page.evaluate('new Promise(requestAnimationFrame)');
  }
}
