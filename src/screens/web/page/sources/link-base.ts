/** Decides where a copied link points, and whether it can work on another device. */

interface LinkBase {
  /** An address without a fragment. */
  readonly address: string;
  readonly isLocal: boolean;
}

const loopback = /^(?:127(?:\.\d+){3}|0\.0\.0\.0|\[::1?\]|(?:.+\.)?localhost\.?)$/;

/** `own` is the page's current URL. If that is local, links use `baseUrl`, where the page is published, if any. */
export function linkBaseOf(own: string, baseUrl: string | null): LinkBase {
  const url = new URL(baseUrl !== null && isLocal(new URL(own)) ? baseUrl : own);
  url.hash = '';
  url.username = '';
  url.password = '';
  return { address: url.href, isLocal: isLocal(url) };
}

/** A phone opens an attachment as `content:` or `blob:`, which is as local as `file:`. */
function isLocal({ protocol, hostname }: URL): boolean {
  return !['http:', 'https:'].includes(protocol) || loopback.test(hostname);
}
