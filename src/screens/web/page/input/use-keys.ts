/** Listens to the keyboard. core/control/keys/key-table.ts says what the keys mean. */

import { useEffect, useRef } from 'react';

/**
 * Calls `onKey` for each key press, except typing in a field and browser shortcuts. Returning true consumes the key,
 * but Escape always reaches every handler. Handlers registered as `first` run before the others.
 */
export function useKeys(onKey: (key: string) => boolean, turn: 'first' | 'any' = 'any'): void {
  const latest = useRef(onKey);
  latest.current = onKey;
  useEffect(() => {
    const handle = (event: KeyboardEvent) => {
      if (event.ctrlKey || event.metaKey || event.altKey) return;
      if (event.defaultPrevented && event.key !== 'Escape') return;
      if (isTyping(event) || isBehindDialog(event)) return;
      if (latest.current(event.key)) event.preventDefault();
    };
    const options = { capture: turn === 'first' };
    addEventListener('keydown', handle, options);
    return () => removeEventListener('keydown', handle, options);
  }, [turn]);
}

/** While a dialog is open, all shortcuts except Escape and ? are disabled. */
function isBehindDialog({ key }: KeyboardEvent): boolean {
  return key !== 'Escape' && key !== '?' && document.querySelector('dialog[open]') !== null;
}

const sliderKeys = /^(?:Arrow|Page|Home|End)/;

/** The keys that scroll a focused list. Up and Down are excluded, because they still select a node. */
const scrollKeys = /^(?:ArrowLeft|ArrowRight|Page|Home|End)/;

/**
 * Whether a key press belongs to the focused element instead of being a shortcut. Buttons take Space and Enter. Text
 * fields take all but Escape, and PageUp and PageDown, which presentation remotes send. An element that lost the focus
 * during this key press takes nothing.
 */
function isTyping({ target, key }: KeyboardEvent): boolean {
  const hasFocus = target instanceof Element && target === document.activeElement;
  if (!hasFocus || key === 'Escape') return false;
  if (target.matches('input[type=range]')) return sliderKeys.test(key);
  if (target.matches('[data-scrolls]')) return scrollKeys.test(key);
  if (target.matches('input')) return !key.startsWith('Page');
  if (target.matches('select, textarea')) return true;
  return (key === ' ' || key === 'Enter') && target.matches('button, a, summary, [role=button]');
}

const clickable = 'button, select, summary, [role=button], input[type=range], [data-scrolls]';

/**
 * Blurs controls after a click, so that they do not capture shortcuts: Space should not press the last button again,
 * and a presentation remote should advance the lesson instead of moving the timeline.
 */
export function freeKeysAfterClicks(): void {
  let isClicking = false;
  const free = () => {
    const { activeElement: element } = document;
    const isPressed = element?.matches(clickable) ?? false;
    if (isClicking && isPressed) (element as HTMLElement | SVGElement).blur();
  };
  const follow = (event: KeyboardEvent) => {
    if (event.key.startsWith('Page') || (isClicking && event.key !== 'Tab')) takeFromMenu(event);
    isClicking = false;
  };
  addEventListener('keydown', follow, { capture: true });
  addEventListener('pointerdown', () => {
    isClicking = true;
  });
  // A click only opens a <select>, so blur it on `change` instead, or at the next key.
  addEventListener('click', ({ target }) => {
    if (!(target instanceof HTMLSelectElement)) free();
  });
  addEventListener('change', free);
}

/**
 * A <select> that was closed without a choice keeps the focus, and no event says so. It would take a remote's keys for
 * a new choice, so they go to the page instead. While its list is open, the page gets no keys at all.
 */
function takeFromMenu(event: KeyboardEvent): void {
  const { target, key, ctrlKey, metaKey, altKey } = event;
  if (!(target instanceof HTMLSelectElement) || ctrlKey || metaKey || altKey) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  target.blur();
  document.body.dispatchEvent(
    new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }),
  );
}
