/**
 * Finds the text whose contrast is below level AA of WCAG. axe has such a rule, but it skips disabled buttons, which an
 * answered question's choices are, and whatever lies on a pseudo-element, as a node's name does.
 */

import type { Page } from './browser.ts';

const ratiosMin = { usual: 4.5, large: 3 } as const;

/** A control that cannot be used is faint on purpose. A choice is still read after it was made. */
const exempt =
  ':is(:disabled, [aria-disabled="true"]):not(.choice), select, .traveller, .travelling, .spoken';

/** It runs in the browser. It knows the grounds that a text's ancestors paint, and not those of their siblings. */
const findFaint = `(ratiosMin, exempt) => {
  const pen = new OffscreenCanvas(1, 1).getContext('2d', { willReadFrequently: true });
  const known = (window.knownColours ??= new Map());
  const rgbaOf = (colour) => {
    if (!known.has(colour)) {
      pen.clearRect(0, 0, 1, 1);
      pen.fillStyle = colour;
      pen.fillRect(0, 0, 1, 1);
      known.set(colour, [...pen.getImageData(0, 0, 1, 1).data].map((part) => part / 255));
    }
    return known.get(colour);
  };
  const mix = (below, above, share) => below.map((part, at) => part + share * (above[at] - part));
  const over = (below, colour, opacity = 1) => mix(below, rgbaOf(colour), rgbaOf(colour)[3] * opacity);
  /** Paints the elements from the outermost inwards, and then the letter, if there is one. */
  const paint = (below, [element, ...inner], letter) => {
    if (!element) return letter ? over(below, letter) : below;
    const style = getComputedStyle(element);
    const before = getComputedStyle(element, '::before');
    let ground = over(below, style.backgroundColor);
    if (before.content !== 'none' && before.position === 'absolute' && before.inset === '0px')
      ground = over(ground, before.backgroundColor, before.opacity);
    return mix(below, paint(ground, inner, letter), style.opacity);
  };
  const luminanceOf = (rgb) => {
    const [r, g, b] = rgb.map((part) => (part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4));
    return 0.2126 * r + 0.7152 * g + 0.0722 * b + 0.05;
  };
  const pathTo = (element) => (element ? [...pathTo(element.parentElement), element] : []);
  const faults = new Set();
  const walker = document.createTreeWalker(document.querySelector('dialog[open]') ?? document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const { data, parentElement: element } = walker.currentNode;
    const isSeen = element.checkVisibility({ visibilityProperty: true, opacityProperty: true });
    if (data.trim() === '' || !isSeen || element.closest(exempt)) continue;
    const path = pathTo(element);
    if (path.some((one) => getComputedStyle(one).clipPath === 'inset(50%)')) continue;
    const { color, fill, fontSize, fontWeight } = getComputedStyle(element);
    const both = [null, element instanceof SVGElement ? fill : color].map((letter) => luminanceOf(paint([1, 1, 1], path, letter)));
    const ratio = Math.max(...both) / Math.min(...both);
    const isLarge = parseFloat(fontSize) >= (fontWeight >= 700 ? 18.66 : 24);
    if (ratio < (isLarge ? ratiosMin.large : ratiosMin.usual))
      faults.add(\`"\${data.trim()}" has a contrast of \${ratio.toFixed(1)}\`);
  }
  return [...faults];
}`;

export function faintTexts(page: Page): Promise<string[]> {
  return page.evaluate(`(${findFaint})(...${JSON.stringify([ratiosMin, exempt])})`);
}
