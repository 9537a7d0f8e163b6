/** Props for a scrollable element, so that it can be focused and scrolled with the keyboard. */
export const scrolledByKeys = { tabIndex: 0, 'data-scrolls': '' } as const;
