/** Reads the data that the page of a saved failure shows. */

import { gunzipSync } from 'node:zlib';
import {
  type FailurePlayback,
  playbackId,
  playbackOfTable,
} from '../../../src/lab/page/playback.ts';
import { dataTagOf } from '../../../src/screens/web/index.ts';

export function playbackIn(html: string): FailurePlayback {
  const base64 = JSON.parse(html.split(dataTagOf(playbackId))[1]?.split('<', 1)[0] ?? '');
  return playbackOfTable(JSON.parse(gunzipSync(Buffer.from(base64, 'base64')).toString()));
}
