/** State that lasts as long as the browser's tab: through a reload, and a visit to another page. */

import { useReducer } from 'react';

/** Raise the number when a kept value changes its form. A tab may have been reloaded with a newer release. */
const keyPrefix = 'leto-cluster-lab-1';

/** It comes before the storage, which the browser may block, or find full. */
const values = new Map<string, unknown>();

function keyOf(name: string): string {
  return `${keyPrefix} ${location.pathname} ${name}`;
}

export function keptValue<Value>(name: string): Value | null {
  try {
    if (!values.has(name))
      values.set(name, JSON.parse(sessionStorage.getItem(keyOf(name)) ?? 'null'));
  } catch {
    values.set(name, null);
  }
  return values.get(name) as Value | null;
}

export function useKept<Value>(name: string, first: Value): [Value, (value: Value) => void] {
  const [, redraw] = useReducer((count: number) => count + 1, 0);
  const keep = (value: Value) => {
    values.set(name, value);
    redraw();
    try {
      sessionStorage.setItem(keyOf(name), JSON.stringify(value));
    } catch {
      // The value then lasts until the next reload.
    }
  };
  return [keptValue<Value>(name) ?? first, keep];
}
