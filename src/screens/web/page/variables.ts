import type { CSSProperties } from 'react';

/** Returns a style that sets CSS variables, so that `{ row: 2 }` becomes `--row: 2`. */
export function variables(values: Readonly<Record<string, number>>): CSSProperties {
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [`--${name}`, value]));
}
