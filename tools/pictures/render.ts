/** Turns recorded frames into a picture: xterm.js draws them in Chromium, and sharp encodes them. */

import { createRequire } from 'node:module';
import sharp from 'sharp';
import type { CleanupScope } from '../../test/helpers/resources.ts';
import { newPage, openBrowser, type Page } from '../../test/screens/web/browser.ts';
import type { Frame, Scene } from './recorder.ts';

const { resolve } = createRequire(import.meta.url);

const font = 'DejaVu Sans Mono';
/**
 * At this font size, 80 columns are a little wider than a rendered README, so a browser never has to enlarge the
 * picture.
 */
const fontSize = 20;
const margin = 20;
const theme = { background: '#14161b', foreground: '#d8dbe0' };

export async function render(
  t: CleanupScope,
  scene: Scene,
  frames: readonly Frame[],
): Promise<Buffer> {
  const page = await openTerminal(t, scene);
  if (scene.file.endsWith('.png')) {
    const image = await draw(page, frames.at(-1)?.screen ?? '');
    return sharp(image).png({ palette: true, dither: 0 }).toBuffer();
  }
  const images: Buffer[] = [];
  for (const { screen } of frames) images.push(await draw(page, screen));
  const delay = frames.map(({ durationMs }) => durationMs);
  return sharp(images, { join: { animated: true }, limitInputPixels: false })
    .gif({ delay, loop: 0, dither: 0 })
    .toBuffer();
}

async function openTerminal(t: CleanupScope, { columns, rows }: Scene): Promise<Page> {
  const page = await newPage(await openBrowser(t));
  await page.evaluate(`new FontFace('probe', 'local("${font}")').load()`).catch(() => {
    throw new Error(`Install the font ${font}. On Debian: apt install fonts-dejavu-core`);
  });
  await page.addStyleTag({ path: resolve('@xterm/xterm/css/xterm.css') });
  await page.addScriptTag({ path: resolve('@xterm/xterm') });
  // Use the WebGL renderer, because only it draws box and block characters itself, without gaps
  // between them.
  await page.addScriptTag({ path: resolve('@xterm/addon-webgl') });
  const options = {
    cols: columns,
    rows,
    fontFamily: `"${font}"`,
    fontSize,
    theme,
    convertEol: true,
    rescaleOverlappingGlyphs: true,
    // Turns off subpixel antialiasing, which leaves coloured fringes in a picture.
    allowTransparency: true,
  };
  await page.evaluate(`
    window.terminal = new Terminal(${JSON.stringify(options)});
    terminal.open(document.body);
    terminal.loadAddon(new WebglAddon.WebglAddon(true));
  `);
  return page;
}

async function draw(page: Page, screen: string): Promise<Buffer> {
  const clear = '\x1b[0m\x1b[2J\x1b[H';
  const base64 = await page.evaluate<string>(`(async () => {
    await new Promise((done) => terminal.write(${JSON.stringify(clear + screen.trimEnd())}, done));
    await new Promise(requestAnimationFrame);
    return document.querySelector('canvas:not([class])').toDataURL().split(',')[1];
  })()`);
  const { background } = theme;
  return sharp(Buffer.from(base64, 'base64'))
    .flatten({ background })
    .extend({ top: margin, bottom: margin, left: margin, right: margin, background })
    .toBuffer();
}
