/** Listens to the keyboard. core/control/keys/key-table.ts says what the keys mean. */

import { useEffect, useRef } from 'react';

/**
 * Calls `onKey` with the names of keys, unless they are typed into a field or go to the browser. A key for
 * which it returns true goes no further, except Escape, which closes everything. `first` goes before the others.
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

/** Nothing happens to what a dialog covers. */
function isBehindDialog({ key }: KeyboardEvent): boolean {
  return key !== 'Escape' && key !== '?' && document.querySelector('dialog[open]') !== null;
}

/** The keys that move a slider. */
const sliderKeys = /^(?:Arrow|Page|Home|End)/;

/** The keys that scroll a focused list. Up and down select a node there too. */
const scrollKeys = /^(?:ArrowLeft|ArrowRight|Page|Home|End)/;

/**
 * A focused button takes the keys that press it, and a field every key but Escape, those of a presenter's remote
 * that mean nothing in one line, and the one that left it.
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
 * What was clicked does not keep the keys: the next space is meant for the page and not for the last button, and a
 * presenter's remote for the lesson and not for the timeline.
 */
export function freeKeysAfterClicks(): void {
  let isClicking = false;
  const free = () => {
    const { activeElement: element } = document;
    const isPressed = element?.matches(clickable) ?? false;
    if (isClicking && isPressed) (element as HTMLElement | SVGElement).blur();
  };
  addEventListener('keydown', () => {
    isClicking = false;
  });
  addEventListener('pointerdown', () => {
    isClicking = true;
  });
  // A click opens a list of choices, which is done when it has changed.
  addEventListener('click', ({ target }) => {
    if (!(target instanceof HTMLSelectElement)) free();
  });
  addEventListener('change', free);
}
