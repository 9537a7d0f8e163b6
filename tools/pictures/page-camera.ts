/** Takes a screenshot or a video of the web page in Chromium, and encodes it with sharp. */

import { setTimeout as pause } from 'node:timers/promises';
import sharp from 'sharp';
import { challengesDocument } from '../../src/lab/page/index.ts';
import { readWorldLessonTexts } from '../../src/programs/cli/cluster/lesson/lesson-files.ts';
import { DocumentServer, pageDocument } from '../../src/screens/web/index.ts';
import { type CleanupScope, endWithTest } from '../../test/helpers/resources.ts';
import { newPage, openBrowser, type Page } from '../../test/screens/web/browser.ts';
import type { PageScene } from './page-scenes.ts';

const sizes = {
  picture: { width: 1280, height: 720 },
  film: { width: 1100, height: 640 },
} as const;
const frameMs = 70;
/** Long enough for all animations to finish. */
const settleMs = 2500;

export async function takePagePicture(t: CleanupScope, scene: PageScene): Promise<Buffer> {
  const { file, fragment, prepare, play } = scene;
  const isFilm = file.endsWith('.gif');
  const isChallenge = fragment.startsWith('#challenge');
  const document = isChallenge ? challengesDocument() : pageDocument(readWorldLessonTexts());
  const { address } = await endWithTest(t, DocumentServer.start({ document, fragment, port: 0 }));
  const page = await newPage(await openBrowser(t));
  await page.setViewportSize(sizes[isFilm ? 'film' : 'picture']);
  await page.goto(address);
  await prepare?.(page);
  await pause(settleMs);
  if (isFilm) return film(page, async () => play?.(page));
  await play?.(page);
  await page.mouse.move(0, 0);
  await pause(settleMs);
  return sharp(await page.screenshot())
    .png({ palette: true, dither: 0 })
    .toBuffer();
}

/** Records with Chromium's screencast, because taking a screenshot lasts longer than one frame. */
async function film(page: Page, play: () => Promise<void>): Promise<Buffer> {
  const session = await page.context().newCDPSession(page);
  const painted: { readonly atMs: number; readonly data: string }[] = [];
  session.on('Page.screencastFrame', ({ data, metadata, sessionId }) => {
    painted.push({ atMs: 1000 * (metadata.timestamp ?? 0), data });
    session.send('Page.screencastFrameAck', { sessionId }).catch(() => {});
  });
  await session.send('Page.startScreencast', { format: 'png' });
  await play();
  await session.send('Page.stopScreencast');
  await page.close();
  const startMs = painted[0]?.atMs ?? 0;
  const length = Math.floor(((painted.at(-1)?.atMs ?? 0) - startMs) / frameMs);
  const images = Array.from({ length }, (_, at) => {
    const frame = painted.findLast(({ atMs }) => atMs <= startMs + at * frameMs);
    return Buffer.from(frame?.data ?? '', 'base64');
  });
  return sharp(images, { join: { animated: true }, limitInputPixels: false })
    .gif({ delay: images.map(() => frameMs), loop: 0, dither: 0, interFrameMaxError: 8 })
    .toBuffer();
}
