/** Deletes the keys of a run from the servers of `--against`. run-peers.ts starts it as it exits, with its settings. */

import { deleteKeysWithPrefix, leftKeysText } from '../../src/programs/check/index.ts';
import type { PeerSettings } from './settings.ts';

const { against, keyPrefix } = JSON.parse(process.argv[2] ?? '') as PeerSettings;
for (const { name, address } of against) {
  await deleteKeysWithPrefix(async () => address, keyPrefix).catch((error) =>
    process.stderr.write(`${name}: ${leftKeysText(keyPrefix, error)}\n`),
  );
}
