/** What an element needs that scrolls, so that the arrow keys reach it. */
export const scrolledByKeys = { tabIndex: 0, 'data-scrolls': '' } as const;
