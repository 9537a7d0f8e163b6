/** Presets: names for sets of cluster options that belong together. */

import type { ReadMode } from '../../raft/index.ts';

export const presetNames = ['managed-redis'] as const;

export type PresetName = (typeof presetNames)[number];

const presets = {
  'managed-redis': {
    primaryPort: 0,
    keepConnections: true,
    follower: 'readonly',
    // A busy machine then causes no election, and yet a killed leader is replaced immediately.
    electionTimeoutMs: [1000, 2000],
    failover: 'fast',
  },
} as const satisfies Record<PresetName, object>;

/** Returns the defaults that the preset of `given` sets. It sets none that would take the effect from a given option. */
export function presetDefaults(given: { readonly preset?: PresetName; readonly reads?: ReadMode }) {
  const defaults = given.preset && presets[given.preset];
  // A lease is safe only while followers wait out their election timeout, so fast failover turns leases off.
  return defaults && given.reads === 'lease'
    ? { ...defaults, failover: 'timeout' as const }
    : defaults;
}
