/** Runs the background writer of the terminal UI on the page, so that there is traffic to watch, and proof of it. */

import { useEffect, useState } from 'react';
import { BackgroundWriter, noWrites } from '../../../picture/index.ts';
import type { ShownCluster } from '../sources/shown-cluster.ts';

/** The tally starts again when another cluster or branch takes over, where the earlier writes never happened. */
export function useBackgroundWrites(cluster: ShownCluster | undefined) {
  const [isOn, setOn] = useState(false);
  const [tally, setTally] = useState(noWrites);
  const [writer, setWriter] = useState<BackgroundWriter | null>(null);
  const run = cluster?.state().run;
  // biome-ignore lint/correctness/useExhaustiveDependencies: each run has a writer of its own.
  useEffect(() => {
    if (!cluster) return undefined;
    const made = new BackgroundWriter({
      view: () => {
        // A request to the past of a simulation would start a new branch.
        const { view, mayAct, timersRun } = cluster.state();
        return mayAct && timersRun ? view : null;
      },
      send: (node, words) => cluster.send(node, words.join(' ')),
      ask: (question) => cluster.ask(question),
      onChange: setTally,
    });
    setWriter(made);
    setTally(noWrites);
    return () => made.stop();
  }, [cluster, run]);
  if (isOn && cluster?.state().lessons?.stopsWrites) setOn(false);
  useEffect(() => writer?.setRunning(isOn), [writer, isOn]);
  return { tally, isOn, setOn };
}
