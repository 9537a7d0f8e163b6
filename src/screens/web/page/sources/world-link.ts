/**
 * Encodes a simulation's recipe (its options and timed actions) as a URL fragment. Version 1 is `#world=<recipe>`, with
 * the JSON in base64url. Version 2 is `#world=2.<recipe>&at=<ms>`, with the JSON compressed by zlib, whose checksum
 * detects corruption.
 */

import { badOption, checkFormatVersion, LetoError, toUtf8 } from '../../../../core/base/index.ts';
import {
  replayInSteps,
  type WorldRecipe,
  type WorldReplay,
} from '../../../../engines/world/index.ts';
import {
  checkLinkLength,
  damagedLinkError,
  fieldsOfLink,
  linkLimits,
} from '../../../picture/index.ts';

const worldLinkVersion = 2;

export interface LinkedWorld {
  /** The simulation's options and timed actions. Not validated until `replayOfLink`. */
  readonly recipe: WorldRecipe;
  /** The simulated time to show. Null means the end of the run. */
  readonly atMs: number | null;
}

/** Returns an uncompressed version 1 link, the fallback for browsers without CompressionStream. */
export function toWorldLink(recipe: WorldRecipe): string {
  return `#world=${toBase64Url(toUtf8(JSON.stringify(recipe)))}`;
}

/**
 * Returns a link that opens the run at simulated time `atMs`.
 * @throws {LetoError} LETO_BAD_OPTION if the link could not be opened again
 */
export async function linkToShare(recipe: WorldRecipe, atMs = recipe.nowMs): Promise<string> {
  // Called only to throw if the recipe cannot be replayed. The replay is lazy, so no simulation runs here.
  replayOfLink(recipe);
  const start = 'CompressionStream' in globalThis ? await packedLink(recipe) : toWorldLink(recipe);
  const link = `${start}&at=${atMs}`;
  checkLinkLength(link.length, linkLimits.madeLengthMax);
  return link;
}

/**
 * Decodes a link. Returns null if the fragment holds no simulation.
 * @throws {LetoError} LETO_BAD_OPTION if the link is too long or corrupt; LETO_DATA_FOREIGN if a newer build made it
 */
export async function fromWorldLink(fragment: string): Promise<LinkedWorld | null> {
  const fields = fieldsOfLink(fragment);
  const value = fields.get('world');
  if (value == null) return null;
  const [mark = '', version = '1'] = /^(\d+)\./.exec(value) ?? [];
  checkFormatVersion('it', Number(version), worldLinkVersion);
  const atMs = Number.parseFloat(fields.get('at') ?? '');
  try {
    const bytes = fromBase64Url(value.slice(mark.length));
    const json = version === '1' ? new TextDecoder().decode(bytes) : await unpacked(bytes);
    return { recipe: JSON.parse(json) as WorldRecipe, atMs: atMs >= 0 ? atMs : null };
  } catch (error) {
    throw error instanceof LetoError ? error : damagedLinkError();
  }
}

/** @throws {LetoError} as `replayWorld` does */
export function replayOfLink(recipe: WorldRecipe): WorldReplay {
  return replayInSteps(recipe, { msMax: linkLimits.replayMsMax });
}

async function packedLink(recipe: WorldRecipe): Promise<string> {
  const json = new Blob([JSON.stringify(recipe)]);
  checkRecipeSize(json.size);
  const packed = new Response(json.stream().pipeThrough(new CompressionStream('deflate')));
  const bytes = new Uint8Array(await packed.arrayBuffer());
  const chars = Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');
  return `#world=${worldLinkVersion}.${toBase64Url(chars)}`;
}

/** Links are decompressed in chunks this small, because a malicious chunk can expand 1000-fold in one step. */
const pieceBytes = 4096;

async function unpacked(bytes: Uint8Array<ArrayBuffer>): Promise<string> {
  if (!('DecompressionStream' in globalThis)) throw badOption('it needs a newer browser');
  let at = 0;
  const pieces = new ReadableStream({
    pull: (stream) => {
      if (at < bytes.length) stream.enqueue(bytes.subarray(at, at + pieceBytes));
      else stream.close();
      at += pieceBytes;
    },
  });
  const parts: Uint8Array<ArrayBuffer>[] = [];
  let size = 0;
  const write = (part: Uint8Array<ArrayBuffer>) => {
    size += part.length;
    checkRecipeSize(size);
    parts.push(part);
  };
  const output = pieces.pipeThrough(new DecompressionStream('deflate'));
  await output.pipeTo(new WritableStream({ write }));
  return new Blob(parts).text();
}

function checkRecipeSize(bytes: number): void {
  const { openedLengthMax } = linkLimits;
  if (bytes <= openedLengthMax) return;
  throw badOption(`the run holds too much data: the limit is ${openedLengthMax} bytes`);
}

function toBase64Url(chars: string): string {
  return btoa(chars).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

function fromBase64Url(code: string): Uint8Array<ArrayBuffer> {
  const chars = atob(code.replaceAll('-', '+').replaceAll('_', '/'));
  return new Uint8Array(chars.length).map((_, at) => chars.charCodeAt(at));
}
