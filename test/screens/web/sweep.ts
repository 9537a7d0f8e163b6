/**
 * Shows a page in each theme at several sizes, and checks that it comes to rest, that its text can be read, and that
 * it does not scroll sideways. Reaching a state is the slow part, so each is reached once and then resized.
 */

import type { Page } from './browser.ts';
import { faintTexts } from './faint-text.ts';
import { illegibleTexts } from './legible-text.ts';
import { comesToRest } from './measure-page.ts';
import { illegibleInLastRow } from './presenting.ts';

export interface Screen {
  readonly width: number;
  readonly height: number;
  /** Light and Dark differ only in their colours, so they share one layout. */
  readonly themes: readonly ['projector'] | readonly ['light', 'dark'];
}

const commonSizes = [
  [390, 664],
  [768, 1024],
  [1024, 768],
  [1280, 720],
  [1280, 800],
  [1366, 768],
  [1440, 900],
  [1536, 864],
  [1920, 1080],
  [1920, 1200],
] as const;

export function usual(width: number, height: number): Screen {
  return { width, height, themes: ['light', 'dark'] };
}

function projected(width: number, height: number): Screen {
  return { width, height, themes: ['projector'] };
}

export const allScreens = [usual, projected].flatMap((screenOf) =>
  commonSizes.map(([width, height]) => screenOf(width, height)),
);

/** The screens with the least room. Projector's text needs the most. */
export const tightScreens = [usual(390, 664), projected(1024, 768), projected(1280, 720)];

/** The screen for which the sizes that the last row needs are stated. */
export function isClassroom({ width, height, themes }: Screen): boolean {
  return width === 1280 && height === 720 && themes[0] === 'projector';
}

interface CheckOptions {
  /** True if the page shows what a user has typed, which may end in an ellipsis. */
  readonly mayShorten?: boolean;
  /** The checks that only this state needs. */
  readonly moreFaults?: (screen: Screen) => Promise<string[]>;
}

export class Sweep {
  /** Each fault once, with the screens that have it. */
  readonly #faults = new Map<string, string[]>();
  readonly #screens: readonly Screen[];
  shownCount = 0;

  constructor(screens: readonly Screen[]) {
    this.#screens = screens;
  }

  get faults(): string[] {
    return [...this.#faults].map(([fault, screens]) => `${fault} (${screens.join(', ')})`);
  }

  /** Checks what the page shows now on every screen. */
  async check(page: Page, place: string, options: CheckOptions = {}): Promise<void> {
    const { mayShorten = false, moreFaults } = options;
    for (const screen of this.#screens) {
      const { width, height, themes } = screen;
      const note = (theme: string, faults: readonly string[]) => {
        for (const fault of faults)
          this.#faults.getOrInsert(`${place}: ${fault}`, []).push(`${theme} ${width}x${height}`);
      };
      // Opening the theme menu would change the layout under test.
      const show = (theme: string) =>
        page.evaluate(`document.documentElement.dataset.theme = '${theme}'`);
      await Promise.all([show(themes[0]), page.setViewportSize({ width, height })]);
      if (!(await comesToRest(page))) note(themes[0], ['the page never comes to rest']);
      const found = await Promise.all([
        layoutFaults(page, screen, mayShorten),
        moreFaults?.(screen) ?? [],
      ]);
      note(themes[0], found.flat());
      for (const theme of themes) {
        if (theme !== themes[0]) await show(theme);
        note(theme, await faintTexts(page));
        this.shownCount++;
      }
    }
  }
}

async function layoutFaults(page: Page, screen: Screen, mayShorten: boolean): Promise<string[]> {
  const { isSlide, isWide } = await page.evaluate<{ isSlide: boolean; isWide: boolean }>(`({
    isSlide: document.querySelector('.slide-page') !== null,
    isWide: document.documentElement.scrollWidth > document.documentElement.clientWidth,
  })`);
  const texts =
    isSlide && isClassroom(screen)
      ? illegibleInLastRow(page)
      : illegibleTexts(page, undefined, mayShorten);
  return [...(isWide ? ['the page scrolls sideways'] : []), ...(await texts)];
}
