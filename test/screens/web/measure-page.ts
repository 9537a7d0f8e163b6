/**
 * Measures a page in the browser, to find elements that overlap, overflow their section or are not
 * visible.
 */

import assert from 'node:assert/strict';
import axe from 'axe-core';
import type { Page } from 'playwright-core';

/**
 * The minimum height of each section of the page, in pixels. A shorter section means that another element has taken its
 * space.
 */
const heightsMin = { '.stage': 160, '.narration': 110, '.logs': 100 } as const;

const parts = 'header, .welcome, .lesson, .story, .next-steps, .stage, .logs, aside, .timeline';

/** The DOM properties that these helpers read. The tests have no DOM types. */
interface DomElement {
  readonly textContent: string;
  readonly clientWidth: number;
  readonly clientHeight: number;
  readonly scrollWidth: number;
  readonly scrollHeight: number;
  readonly ownerDocument: { elementFromPoint(x: number, y: number): DomElement | null };
  contains(other: DomElement | null): boolean;
  getAttribute(name: string): string | null;
  getBoundingClientRect(): Record<'left' | 'right' | 'top' | 'bottom' | 'width' | 'height', number>;
  closest(selector: string): DomElement | null;
  querySelector(selector: string): DomElement | null;
}

interface Box {
  readonly name: string;
  /** The name of the page section that contains the element. */
  readonly part: string;
  /** True if the element is in a scrolling container, and so may extend beyond its section. */
  readonly isScrolled: boolean;
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

export function boxesOf(page: Page, selector: string): Promise<Box[]> {
  return page
    .locator(selector)
    .filter({ visible: true })
    .evaluateAll((elements: readonly unknown[], within) => {
      const nameOf = (element: DomElement | null) =>
        element?.getAttribute('aria-label') ?? element?.textContent ?? '';
      return (elements as readonly DomElement[]).map((element) => {
        const { left, right, top, bottom } = element.getBoundingClientRect();
        const part = nameOf(element.closest(within));
        const isScrolled =
          element.closest('.details, .panel-body, .lesson-card, .stage[inert]') !== null;
        return { name: nameOf(element), part, isScrolled, left, right, top, bottom };
      });
    }, parts);
}

function overlaps(boxes: readonly Box[]): string[] {
  return boxes.flatMap((a, at) =>
    boxes.slice(at + 1).flatMap((b) => {
      const width = Math.min(a.right, b.right) - Math.max(a.left, b.left);
      const height = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
      return width > 1 && height > 1 ? [`${a.name} overlaps ${b.name}`] : [];
    }),
  );
}

/** Returns a message for each box that extends beyond its section of the page. */
function overflows(boxes: readonly Box[], all: readonly Box[]): string[] {
  return boxes.flatMap(({ name, part, isScrolled, ...box }) => {
    const around = all.find((one) => one.name === part);
    const isInside =
      around &&
      box.left >= around.left - 1 &&
      box.right <= around.right + 1 &&
      box.top >= around.top - 1 &&
      box.bottom <= around.bottom + 1;
    return isScrolled || isInside ? [] : [`${name} leaves ${part}`];
  });
}

export async function faultsOf(page: Page, mayScroll: boolean): Promise<string[]> {
  const [isWide, isHigh] = await page.locator('html').evaluate((root: unknown) => {
    const { scrollWidth, clientWidth, scrollHeight, clientHeight } = root as DomElement;
    return [scrollWidth > clientWidth, scrollHeight > clientHeight] as const;
  });
  const all = await boxesOf(page, parts);
  const words = await boxesOf(page, '.node-role');
  const inside = await boxesOf(page, 'button, select, input, .node-role, .node-id');
  const low = Object.entries(heightsMin).map(async ([selector, height]) => {
    const [box] = await boxesOf(page, selector);
    // A collapsed section has no box.
    return !box || box.bottom - box.top >= height ? [] : [`${selector} is too low`];
  });
  return [
    ...(isWide ? ['the page scrolls sideways'] : []),
    ...(isHigh && !mayScroll ? ['the page scrolls down'] : []),
    ...overlaps(all),
    ...overlaps(words),
    ...overflows(inside, all),
    ...(await Promise.all(low)).flat(),
  ];
}

/** Waits for the cluster drawing to adopt its new size, which happens one frame after a resize. */
async function untilDrawn(page: Page): Promise<void> {
  const stage = page.locator('.panes');
  if ((await stage.count()) === 0) return;
  const isDrawn = () =>
    stage.evaluate((element: unknown) => {
      const { clientWidth, clientHeight } = element as DomElement;
      const { width = 0, height = 0 } =
        (element as DomElement).querySelector('.stage')?.getBoundingClientRect() ?? {};
      const isWithin = width <= clientWidth + 1 && height <= clientHeight + 1;
      return isWithin && (width >= clientWidth - 1 || height >= clientHeight - 1);
    });
  while (!(await isDrawn()));
}

/** Returns how many pixels of an element's content are visible only by scrolling down. */
export function clippedHeight(page: Page, selector: string): Promise<number> {
  return page.locator(selector).evaluate((element: unknown) => {
    const { scrollHeight, clientHeight } = element as DomElement;
    return scrollHeight - clientHeight;
  });
}

/** Returns the text of each element whose centre is off screen, scrolled out of view or covered. */
export function outOfSight(page: Page, selector: string): Promise<string[]> {
  return page.locator(selector).evaluateAll((elements: readonly unknown[]) =>
    (elements as readonly DomElement[]).flatMap((element) => {
      const { left, top, width, height } = element.getBoundingClientRect();
      const seen = element.ownerDocument.elementFromPoint(left + width / 2, top + height / 2);
      return element.contains(seen) ? [] : [element.textContent];
    }),
  );
}

/** Waits for text to be fitted to its box, which happens one frame after the box changes. */
export async function untilFitted(page: Page): Promise<void> {
  await untilDrawn(page);
  await page.evaluate(
    'new Promise((end) => requestAnimationFrame(() => requestAnimationFrame(end)))',
  );
}

/** A new size is measured in one frame, drawn in the next, and has its text fitted in a third. */
const quietFramesMin = 3;
const restlessFramesMax = 60;

/** Waits until a page whose time is stopped no longer changes. Returns false if it goes on. It counts frames, not time. */
export function comesToRest(page: Page): Promise<boolean> {
  return page.evaluate(`(async () => {
    let quiet = 0;
    const observer = new MutationObserver(() => { quiet = 0; });
    observer.observe(document.body, { subtree: true, childList: true, attributes: true, characterData: true });
    for (let frame = 0; frame < ${restlessFramesMax} && quiet < ${quietFramesMin}; frame++) {
      await new Promise(requestAnimationFrame);
      quiet++;
    }
    observer.disconnect();
    return quiet >= ${quietFramesMin};
  })()`);
}

export async function checkAccessible(page: Page): Promise<void> {
  await page.evaluate(axe.source);
  const broken = await page.evaluate(async () => {
    const page = globalThis as unknown as { axe: typeof axe };
    // This rule is experimental, so axe disables it by default.
    const rules = { 'label-content-name-mismatch': { enabled: true } };
    const { violations } = await page.axe.run('html', { rules });
    return violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`);
  });
  assert.deepEqual(broken, []);
}
