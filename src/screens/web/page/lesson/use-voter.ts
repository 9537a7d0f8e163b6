/** Lets a page that only looks vote, under a random name that outlasts a reconnect and a reload. */

import { useEffect } from 'react';
import type { DeskState } from '../../../lesson/index.js';
import type { TeachingCluster } from '../sources/shown-cluster.js';

const storageKey = 'leto-cluster voter';
const nameBytes = 16;
let voter: string | null = null;

/** Returns the function that votes, or null for a page that is not a viewer's. */
export function useVoter(
  world: TeachingCluster,
  { audience, card }: DeskState,
): ((choice: number) => void) | null {
  // Each message of a new connection has another `audience`, until the server knows the voter.
  useEffect(() => {
    if (audience?.role === 'viewer' && !audience.hasJoined)
      world.teach({ type: 'join', voter: voterName() });
  }, [world, audience]);
  if (audience?.role !== 'viewer') return null;
  return (choice) => world.teach({ type: 'vote', step: card?.number ?? 0, choice });
}

function voterName(): string {
  if (voter !== null) return voter;
  // `crypto.randomUUID` exists only on pages that came over HTTPS.
  const bytes = crypto.getRandomValues(new Uint8Array(nameBytes));
  voter = Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
  try {
    voter = localStorage.getItem(storageKey)?.match(/^[0-9a-f]{32}$/)?.[0] ?? voter;
    localStorage.setItem(storageKey, voter);
  } catch {
    // A browser that stores nothing keeps the name until it reloads the page.
  }
  return voter;
}
