/** Presets: names for sets of cluster options that belong together. */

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

/** Fills in the options of the preset. An option that the user has given overrides it. */
export function expandPreset<Options extends { readonly preset?: PresetName }>(
  given: Options,
): Options {
  return { ...(given.preset && presets[given.preset]), ...given };
}
