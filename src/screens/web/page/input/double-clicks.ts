/**
 * Makes a double click act once. Its second half would repeat the act, undo it, or press whatever the first half has
 * put under the pointer, such as Heal in place of Partition.
 */

/** The attribute of a button that people press in quick succession on purpose, such as Step. */
export const repeatable = { 'data-repeatable': '' } as const;

const pressable = 'button, a, select, summary, [role=button]';

export function ignoreDoubleClicks(): void {
  let before: { readonly control: Element | null; readonly text: string | undefined } | null = null;
  const look = (event: MouseEvent) => {
    const control = controlOf(event);
    const isSame = before?.control === control && before.text === control?.textContent;
    before = { control, text: control?.textContent };
    // The browser counts clicks by the user's own setting. Whoever clicks a third time means it.
    if (!control || event.detail !== 2 || (isSame && control.matches('[data-repeatable]'))) return;
    event.preventDefault();
    event.stopImmediatePropagation();
  };
  addEventListener('click', look, { capture: true });
  // Nor may the second half move the focus, or open a menu.
  addEventListener('mousedown', (event) => {
    if (event.detail === 2 && controlOf(event)) event.preventDefault();
  });
}

function controlOf({ target }: MouseEvent): Element | null {
  return target instanceof Element ? target.closest(pressable) : null;
}
