/** Asks a browser how it paints the parts of the picture. */

import type { Page } from '../web/browser.ts';

/** Red, green and blue, from 0 to 255, as seen on the picture's background. */
export type Colour = readonly number[];

export interface Paint {
  readonly data: Readonly<Record<string, string>>;
  /** The `data-term` that applies to the part. Null if there is none, or the step hides terms. */
  readonly term: string | null;
  readonly isVisible: boolean;
  readonly fill: Colour;
  /** The style of the border, which is `none` if it is transparent or has no width. */
  readonly border: string;
  readonly edge: Colour;
  readonly isPatterned: boolean;
  readonly isStruck: boolean;
  readonly isTicked: boolean;
  readonly shape: 'circle' | 'diamond' | 'box';
}

/** Runs in the page. A canvas converts any notation of a colour, and blends it with the background. */
const helpers = `
  const canvas = new OffscreenCanvas(1, 1).getContext('2d', { willReadFrequently: true });
  const pixel = (...colours) => {
    canvas.clearRect(0, 0, 1, 1);
    for (const colour of colours) {
      canvas.fillStyle = colour.trim();
      canvas.fillRect(0, 0, 1, 1);
    }
    return [...canvas.getImageData(0, 0, 1, 1).data];
  };
  const panel = getComputedStyle(document.body).getPropertyValue('--panel');
  const seen = (colour) => pixel(panel, colour).slice(0, 3);
  const all = (selector) => [...document.querySelectorAll('.picture ' + selector)];
  const box = (element) => element.getBoundingClientRect();`;

export function coloursOf(page: Page, colours: readonly string[]): Promise<Colour[]> {
  return page.evaluate(`{ ${helpers} ${JSON.stringify(colours)}.map(seen) }`);
}

/** Returns the paint of all matches of each selector. A selector may end with `::before`. */
export function paintsOf(page: Page, selectors: readonly string[]): Promise<Paint[][]> {
  return page.evaluate(`{ ${helpers}
    const paintOf = (element, pseudo) => {
      const style = getComputedStyle(element, pseudo);
      const hasBorder = parseFloat(style.borderTopWidth) > 0 && pixel(style.borderTopColor)[3] > 0;
      const isRound = style.borderTopLeftRadius === '50%';
      const isTicked = [element, ...element.children].some((one) => {
        const { content, rotate } = getComputedStyle(one, '::after');
        return content.includes('✓') || (content !== 'none' && rotate === '45deg');
      });
      return {
        data: { ...element.dataset },
        term: element.closest('.termless .node') ? null : element.closest('[data-term]')?.dataset.term ?? null,
        isVisible: element.checkVisibility({ opacityProperty: true, visibilityProperty: true }),
        fill: seen(style.backgroundColor),
        border: hasBorder ? style.borderTopStyle : 'none',
        edge: seen(style.borderTopColor),
        isPatterned: style.backgroundImage !== 'none',
        isStruck: style.textDecorationLine === 'line-through',
        isTicked,
        shape: isRound ? 'circle' : style.rotate === '45deg' ? 'diamond' : 'box',
      };
    };
    ${JSON.stringify(selectors)}.map((one) => {
      const [selector, pseudo] = one.split(/(?=::)/);
      return all(selector).map((element) => paintOf(element, pseudo));
    });
  }`);
}

/** Lists the cells that are not below their index or beside their node, and the bars that are not at their times. */
export function misplacedParts(page: Page): Promise<string[]> {
  return page.evaluate(`{ ${helpers}
    const cells = all('.slot:has(.log-cell > b)').filter((slot) => {
      const [node, index] = slot.dataset.slot.split(' ');
      const heading = box(all('thead th').find((one) => one.textContent === index));
      const name = box(all('[data-row="' + node + '"]')[0]);
      const [x, y] = [heading.x + heading.width / 2, name.y + name.height / 2];
      const { left, right, top, bottom } = box(slot.querySelector('.log-cell'));
      return x < left || x > right || y < top || y > bottom;
    });
    const bars = all('.lease-track [data-over]').filter((bar) => {
      const ms = (name) => Number(getComputedStyle(bar).getPropertyValue(name));
      const track = box(bar.parentElement);
      const isOff = (x, name) => Math.abs(x - track.x - (track.width * ms(name)) / ms('--length')) > 3;
      return isOff(box(bar).left, '--from') || isOff(box(bar).right, '--to');
    });
    [...cells, ...bars].map((one) => one.dataset.slot ?? one.textContent);
  }`);
}
