/**
 * Spells out the control characters in all text of the page, before the browser paints it. React escapes markup, but
 * passes on a bidirectional override, which makes a command read differently from what it does.
 */

import { withVisibleControls } from '../../../core/base/index.ts';

const textAttributes = ['title', 'aria-label'];

export function showControlsIn(root: HTMLElement): void {
  const observer = new MutationObserver((changes) => {
    for (const { type, target, addedNodes } of changes) {
      if (type === 'childList') addedNodes.forEach(rewriteTree);
      else rewrite(target);
    }
  });
  const changes = { childList: true, characterData: true, attributeFilter: textAttributes };
  observer.observe(root, { subtree: true, ...changes });
}

function rewriteTree(node: Node): void {
  rewrite(node);
  node.childNodes.forEach(rewriteTree);
}

/** Changes only text and attribute values, because React relies on the DOM's structure. */
function rewrite(node: Node): void {
  const holders =
    node instanceof Element ? textAttributes.map((name) => node.getAttributeNode(name)) : [node];
  for (const holder of holders) {
    if (!holder?.nodeValue) continue;
    const shown = withVisibleControls(holder.nodeValue, '\n\t');
    if (shown !== holder.nodeValue) holder.nodeValue = shown;
  }
}
