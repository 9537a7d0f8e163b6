/** Runs user actions on the cluster, and keeps the result of the latest for display. */

import { useState } from 'react';
import { toErrorData } from '../../../../core/base/index.js';
import {
  commandLineOf,
  type Intent,
  isSupported,
  parseVerbLine,
  unsupportedText,
  verbLineOf,
} from '../../../../core/control/index.js';
import type { ShownCluster } from '../sources/shown-cluster.js';

interface ActionNote {
  /** The equivalent CLI command, or the error message. */
  readonly text: string;
  readonly isFailure: boolean;
}

export interface Actions {
  readonly act: (intent: Intent) => void;
  /** Parses and runs a command such as `kill leader`. */
  readonly actOn: (line: string) => void;
  /** Shows why an action was refused. */
  readonly refuse: (why: string) => void;
  /** The result of the latest action. Null before the first. */
  readonly note: ActionNote | null;
}

export function useActions(cluster: ShownCluster): Actions {
  const [latest, setLatest] = useState<{ note: ActionNote; course: string } | null>(null);
  const setNote = (note: ActionNote) => setLatest({ note, course: cluster.state().course });
  const note = latest?.course === cluster.state().course ? latest.note : null;
  const refuse = (why: string) => setNote({ text: why, isFailure: true });
  const fail = (error: unknown) => refuse(toErrorData(error).message);
  const act = (intent: Intent) => {
    const { view } = cluster.state();
    if (!view) return;
    const text = isSupported(view, 'shell')
      ? commandLineOf(intent, view.cluster)
      : verbLineOf(intent);
    if (!isSupported(view, intent.type)) refuse(unsupportedText(intent.type, view));
    else cluster.dispatch(intent).then(() => setNote({ text, isFailure: false }), fail);
  };
  const actOn = (line: string) => {
    try {
      act(parseVerbLine(line));
    } catch (error) {
      fail(error);
    }
  };
  return { act, actOn, refuse, note };
}
