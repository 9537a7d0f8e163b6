/** The token of a live page. It arrives as the fragment of the address, which browsers send to no server. */

const storageKey = 'leto-cluster token';

/** Returns the token in the address, or else the one that this tab has kept. */
export function tokenOfTab(): string {
  try {
    return location.hash.slice(1) || (sessionStorage.getItem(storageKey) ?? '');
  } catch {
    return '';
  }
}

/** Moves the token out of the address bar, where a class could photograph it. */
export function hideToken(token: string): void {
  try {
    sessionStorage.setItem(storageKey, token);
    history.replaceState(null, '', location.pathname + location.search);
  } catch {
    // Where storage is forbidden, a reload needs the address as it is.
  }
}
