import { useEffect, useMemo, useReducer } from 'react';
import { EntryCommands, type LogGrid } from '../../../picture/index.ts';
import type { ShownCluster } from '../sources/shown-cluster.ts';

/** Fetches the commands of the visible entries. During a replay, only already cached commands are available. */
export function useEntryCommands(cluster: ShownCluster, grid: LogGrid | null): void {
  const [, redraw] = useReducer((count: number) => count + 1, 0);
  // Read the command cache here so that `useMemo` notices when a switch to another cluster replaces it.
  const known = cluster.commands;
  const commands = useMemo(
    () => new EntryCommands(known, (question) => cluster.ask(question), redraw),
    [cluster, known],
  );
  useEffect(() => commands.follow(cluster.state().isRecording ? null : grid));
  useEffect(() => () => commands.follow(null), [commands]);
}
