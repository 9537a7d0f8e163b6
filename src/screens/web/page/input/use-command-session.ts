/** The Redis session of this tab. It belongs to the cluster, because the panel with the command line comes and goes. */

import { useEffect, useSyncExternalStore } from 'react';
import * as v from 'valibot';
import type { Connect } from '../../../../core/control/index.ts';
import { CommandSession } from '../../../picture/index.ts';
import type { ShownCluster } from '../sources/shown-cluster.ts';
import { LineHistory } from './line-history.ts';

interface Kept {
  readonly session: CommandSession;
  readonly history: LineHistory;
  /** Stores what must outlast a reload. */
  readonly save: () => void;
  /** Where the session was last used. */
  readonly place: { course?: string; step?: string };
}

const keptByConnect = new WeakMap<Connect, Kept>();
const storageKey = 'leto-cluster command line';

const stored = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({
    database: v.nullable(v.string()),
    transactions: v.array(v.string()),
    isLoggedIn: v.boolean(),
    lines: v.array(v.string()),
  }),
);

export function useCommandSession(cluster: ShownCluster, connect: Connect) {
  const kept = keptByConnect.get(connect) ?? newSession(connect);
  keptByConnect.set(connect, kept);
  const { session, history, save, place } = kept;
  const { course, lessons } = cluster.state();
  const step = lessons?.current == null ? '' : `${lessons.current} ${lessons.step}`;
  useEffect(() => {
    const [isOtherCourse, isOtherStep] = [place.course !== course, place.step !== step];
    if (place.course !== undefined && isOtherCourse) session.transcript.clear();
    if (isOtherCourse || isOtherStep) session.startAfresh();
    Object.assign(place, { course, step });
  }, [session, place, course, step]);
  const { subscribe, exchanges } = session.transcript;
  return { session, history, save, exchanges: useSyncExternalStore(subscribe, exchanges) };
}

/** A reload closes the connections, so the next session must know what they held. */
function newSession(connect: Connect): Kept {
  const session = new CommandSession(connect);
  let history = new LineHistory([]);
  withStorage((storage) => {
    const held = v.safeParse(stored, storage.getItem(storageKey));
    if (!held.success) return;
    session.resume(held.output);
    history = new LineHistory(held.output.lines);
  });
  const save = () => {
    const held = { ...session.held, lines: history.lines };
    withStorage((storage) => storage.setItem(storageKey, JSON.stringify(held)));
  };
  session.transcript.subscribe(save);
  return { session, history, save, place: {} };
}

function withStorage(use: (storage: Storage) => void): void {
  try {
    use(sessionStorage);
  } catch {
    // The browser forbids storage. A reload then starts a new session, as the prompt shows.
  }
}
