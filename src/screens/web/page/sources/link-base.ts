/** Decides where a copied link points, and whether it can work on another device. */

interface LinkBase {
  /** The URL that copied links start with, up to but excluding the `#`. */
  readonly address: string;
  readonly isLocal: boolean;
}

const loopback = /^(?:127(?:\.\d+){3}|0\.0\.0\.0|\[::1?\]|(?:.+\.)?localhost\.?)$/;

/** Returns the base of copied links. Prefers the published `baseUrl` only if the page's `own` URL is local. */
export function linkBaseOf(own: string, baseUrl: string | null): LinkBase {
  const url = new URL(baseUrl !== null && isLocal(new URL(own)) ? baseUrl : own);
  url.hash = '';
  url.username = '';
  url.password = '';
  return { address: url.href, isLocal: isLocal(url) };
}

/** Whether a URL works only on this device: loopback, `file:`, or a phone attachment's `content:` or `blob:`. */
function isLocal({ protocol, hostname }: URL): boolean {
  return !['http:', 'https:'].includes(protocol) || loopback.test(hostname);
}
