/** Parses a URL fragment as `name=value&name=value`, and repairs the damage that mail programs do to links. */

import { badOption } from '../../core/base/index.ts';

export const linkLimits = {
  /** The most simulated time that a shared URL may replay. It is generous because a simulation can run for days. */
  replayMsMax: 7 * 24 * 3_600_000,
  /** A link to share is flagged as long above this length, because some mail programs would truncate it. */
  mailedLengthMax: 2000,
  /** The longest link that we create. Chromium does not open URLs over 2 MiB. */
  madeLengthMax: 2_000_000,
  /** The length limit for a URL that we open, also after decompression. It allows for old releases' longer URLs. */
  openedLengthMax: 32_000_000,
} as const;

/** How many layers of percent-encoding are undone. Each program that passes a URL on may add one. */
const encodingsMax = 3;
const fieldsMax = 20;

/**
 * Returns the fields of a fragment. A name alone, as in `#world`, has the value null.
 * @throws {LetoError} LETO_BAD_OPTION for a link that is too long
 */
export function fieldsOfLink(fragment: string): ReadonlyMap<string, string | null> {
  checkLinkLength(fragment.length, linkLimits.openedLengthMax);
  let text = fragment.replace(/^#/, '');
  for (let round = 0; round < encodingsMax; round += 1) text = percentDecoded(text);
  // Mail programs wrap long links, and prefix quoted lines with `>`.
  const whole = text.replace(/[\s>\u00ad\u200b]/g, '').replace(/&(?:amp;)+/g, '&');
  const pairs = whole.split(/[&?]/, fieldsMax).map((field) => field.split('=', 2).map(firstWord));
  return new Map(pairs.flatMap(([name, value = null]) => (name ? [[name, value]] : [])));
}

/** @throws {LetoError} LETO_BAD_OPTION */
export function checkLinkLength(length: number, lengthMax: number): void {
  if (length <= lengthMax) return;
  throw badOption(`the link has ${length} characters, and the limit is ${lengthMax}`);
}

export function damagedLinkError(): Error {
  return badOption(
    'a part of it is missing or was changed, so copy all of it, or ask for it again',
  );
}

function percentDecoded(text: string): string {
  return text.replace(/(?:%[0-9a-f]{2})+/gi, (codes) => {
    try {
      return decodeURIComponent(codes);
    } catch {
      return codes;
    }
  });
}

/** Strips punctuation that was copied along with a URL, such as `).`. URLs that we create must not end in any. */
function firstWord(text: string): string {
  const end = text.search(/[^\p{L}\p{M}\p{N}._-]/u);
  return (end < 0 ? text : text.slice(0, end)).replace(/\.{1,9}$/, '');
}
