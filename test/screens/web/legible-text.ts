/** Finds the text on a page that cannot be read: too small, cut off, outside its box, or under or over something else. */

/** The minimum font size allowed on the page, in CSS pixels. */
const fontPixelsMin = 12;

/** The sizes that an audience needs. The picture and the text around it have separate ones. */
interface AudiencePixels {
  readonly picture: number;
  readonly rest: number;
}

/** What only the presenter reads. A choice of a question is a button too, but the audience reads it. */
const controls = 'button:not(.choice), input, summary';

/** Elements that are meant to scroll. Text hidden by any other element counts as cut off. */
const scrolling =
  '.panel-body, .details, .help, .taken, .message-moves, .lab-steps ol, .waiting-list ol';

/**
 * This is a string because it runs in the browser, and the tests have no DOM types. If a dialog or
 * a message card is open, only its text is checked, because it covers the rest.
 */
const findFaults = `(pixelsMin, audiencePixels, controls, scrolling, mayShorten) => {
  const root = document.querySelector('dialog[open], .message-card') ?? document.body;
  const faults = [];
  const lines = [];
  const isUnseen = (element) =>
    !element.checkVisibility({ visibilityProperty: true, opacityProperty: true }) ||
    element.closest('select, .traveller, .travelling');
  const ancestorsOf = (element) => (element ? [element, ...ancestorsOf(element.parentElement)] : []);
  // The computed font size ignores an SVG's viewBox, transforms and zoom, which all change the height of the letters.
  const scaleOf = (element, styles) => {
    const heightOf = ({ c, d }) => Math.hypot(c, d);
    if (element instanceof SVGGraphicsElement) return heightOf(element.getScreenCTM());
    const scales = styles.map(({ transform, scale, zoom }) => {
      const [x, y = x] = scale === 'none' ? [1] : scale.split(' ');
      return heightOf(new DOMMatrix(transform)) * Math.abs(y) * zoom;
    });
    return scales.reduce((product, one) => product * one);
  };
  // A browser draws no ellipsis in a flex or grid box, nor where the first letter leaves it no room.
  const endsInEllipsis = (element, line) => {
    const style = getComputedStyle(element);
    const { left, top, bottom } = element.getBoundingClientRect();
    const pen = Object.assign(new OffscreenCanvas(1, 1).getContext('2d'), { font: \`\${style.fontWeight} \${style.fontSize} \${style.fontFamily}\`, letterSpacing: style.letterSpacing });
    const room = element.clientWidth - parseFloat(style.paddingLeft) - parseFloat(style.paddingRight);
    const hasRoom = pen.measureText([...element.textContent][0] + '…').width <= room + 1;
    const isCutAtEnd = line.left >= left - 1 && line.top >= top - 1 && line.bottom <= bottom + 1;
    return style.textOverflow === 'ellipsis' && !/flex|grid/.test(style.display) && hasRoom && isCutAtEnd;
  };
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const node = walker.currentNode;
    const text = node.data.trim();
    if (text === '' || isUnseen(node.parentElement)) continue;
    const around = ancestorsOf(node.parentElement).map((element) => [element, getComputedStyle(element)]);
    if (around.some(([, style]) => style.clipPath === 'inset(50%)')) continue;
    const pixels = parseFloat(around[0][1].fontSize) * scaleOf(node.parentElement, around.map(([, style]) => style));
    const restMin = node.parentElement.closest(controls) ? pixelsMin : audiencePixels.rest;
    const least = node.parentElement.closest('.picture') ? audiencePixels.picture : restMin;
    if (pixels < least - 0.05) faults.push(\`"\${text}" has \${pixels.toFixed(1)} px\`);
    const range = document.createRange();
    range.selectNodeContents(node);
    for (const { left, right, top, bottom, height } of range.getClientRects()) {
      // Shrink the line's box, because it includes empty space above and below the letters.
      const line = { text, node, left, right, top: top + height / 5, bottom: bottom - height / 5 };
      const leaves = (box) =>
        line.left < box.left - 1 || line.right > box.right + 1 || line.top < box.top - 1 || line.bottom > box.bottom + 1;
      const clipping = around.find(
        ([element, style]) => style.overflow !== 'visible' && leaves(element.getBoundingClientRect()),
      )?.[0];
      const isSideways = clipping && clipping.scrollWidth > clipping.clientWidth + 1;
      if (clipping?.matches(scrolling) && !isSideways) continue;
      const isShortened = clipping && endsInEllipsis(clipping, line);
      if (isShortened) {
        if (!mayShorten) faults.push(\`"\${text}" is shortened\`);
        line.right = clipping.getBoundingClientRect().right;
      }
      if ((clipping && !isShortened) || left < 0 || line.right > innerWidth) faults.push(\`"\${text}" is cut off\`);
      else lines.push(line);
      const frame = node.parentElement.closest('.log-cell, .snapshot-card, .client, .node, .memory, .disk, .lease-track > p');
      if (frame && leaves(frame.getBoundingClientRect())) faults.push(\`"\${text}" spills out of its box\`);
    }
  }
  for (const [at, one] of lines.entries()) {
    for (const other of lines.slice(at + 1)) {
      const width = Math.min(one.right, other.right) - Math.max(one.left, other.left);
      const height = Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top);
      if (one.node !== other.node && width > 1 && height > 1) faults.push(\`"\${one.text}" overlaps "\${other.text}"\`);
    }
  }
  const seen = (selector) => [...root.querySelectorAll(selector)].filter((one) => !isUnseen(one));
  for (const label of seen('.majority-label, .slide-label, .node-label > *, .row-notes > *, .row-name span, .log-key > *, .client')) {
    const box = label.getBoundingClientRect();
    for (const shape of seen('.node-shape, .slot > .log-cell')) {
      const { left, right, top, bottom, width } = shape.getBoundingClientRect();
      // A node is round, so the corners of its box do not count.
      const inset = shape.matches('.node-shape') ? width / 7 : 1;
      if (box.left < right - inset && box.right > left + inset && box.top < bottom - inset && box.bottom > top + inset)
        faults.push(\`"\${label.textContent}" covers "\${shape.textContent.trim()}"\`);
    }
  }
  // A tick is no text, so its place cannot be measured. Beside a centred term, it needs a cell over three times as wide as it is high.
  for (const cell of seen('.slot > .log-cell:has(b)')) {
    const tick = [cell, cell.querySelector('b')].map((one) => getComputedStyle(one, '::after')).find(({ content }) => content !== 'none');
    if (tick && cell.offsetWidth < 3.3 * parseFloat(tick.height)) faults.push(\`a tick crowds "\${cell.textContent.trim()}"\`);
  }
  return [...new Set(faults)];
}`;

/** `mayShorten` allows text that ends in an ellipsis, which suits what users have typed, but not what a lesson says. */
export function illegibleTexts(
  page: { evaluate<T>(script: string): Promise<T> },
  audiencePixels: AudiencePixels = { picture: fontPixelsMin, rest: fontPixelsMin },
  mayShorten = false,
): Promise<string[]> {
  const values = [fontPixelsMin, audiencePixels, controls, scrolling, mayShorten];
  return page.evaluate(`(${findFaults})(...${JSON.stringify(values)})`);
}
