/** The theme selector: system, light, dark, or high contrast for a projector. */

import { type ReactNode, useEffect, useState } from 'react';

const themes = {
  system: 'System',
  light: 'Light',
  dark: 'Dark',
  projector: 'Projector',
} as const;
type Theme = keyof typeof themes;
const names = Object.keys(themes) as readonly Theme[];

const storageKey = 'leto-cluster-theme';

export function ThemeButton(): ReactNode {
  const [theme, setTheme] = useState<Theme>(storedTheme);
  useEffect(() => {
    document.documentElement.dataset.theme = theme;
    storage()?.setItem(storageKey, theme);
  }, [theme]);
  return (
    <select
      aria-label="Colours"
      value={theme}
      onChange={({ currentTarget }) => setTheme(currentTarget.value as Theme)}
    >
      {names.map((name) => (
        <option key={name} value={name}>
          {themes[name]}
        </option>
      ))}
    </select>
  );
}

/** Applies the theme on a page that shows its selector only on request. */
export function applyStoredTheme(): void {
  document.documentElement.dataset.theme = storedTheme();
}

function storedTheme(): Theme {
  const stored = document.documentElement.dataset.theme ?? storage()?.getItem(storageKey);
  return names.find((theme) => theme === stored) ?? 'system';
}

/** Returns localStorage, or null if the browser blocks it, as in some private windows. */
function storage(): Storage | null {
  try {
    return localStorage;
  } catch {
    return null;
  }
}
