/** Lets a read-only viewer vote in a lesson, under a random id that survives reconnects and reloads. */

import { useEffect } from 'react';
import type { ControllerState } from '../../../lesson/index.ts';
import type { TeachingCluster } from '../sources/shown-cluster.ts';

const storageKey = 'leto-cluster voter';
const nameBytes = 16;
let voter: string | null = null;

/** Returns a function that votes on the lesson's current question. Null unless this page is a read-only viewer. */
export function useVoter(
  cluster: TeachingCluster,
  { audience, card }: ControllerState,
): ((choice: number) => void) | null {
  // Join the lesson's poll. Every server update changes `audience` and reruns this effect, so the request is repeated
  // until the server confirms it, and again after a reconnect.
  useEffect(() => {
    if (audience?.role === 'viewer' && !audience.hasJoined)
      cluster.teach({ type: 'join', voter: voterName() });
  }, [cluster, audience]);
  if (audience?.role !== 'viewer') return null;
  return (choice) => cluster.teach({ type: 'vote', step: card?.number ?? 0, choice });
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
    // Without localStorage, the id only lasts until the page is reloaded.
  }
  return voter;
}
