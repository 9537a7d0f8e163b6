/** The access token for a live cluster. It is passed in the URL fragment, which browsers never send to a server. */

const storageKey = 'leto-cluster token';

/** Returns the token from the URL, or else from sessionStorage. */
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
    // Without sessionStorage, leave the token in the URL so that a reload still works.
  }
}
