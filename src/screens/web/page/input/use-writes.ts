import { useEffect } from 'react';
import { BackgroundWriter } from '../../../picture/index.js';
import type { ShownCluster } from '../sources/shown-cluster.js';

/** Runs the background writes while `isOn`. */
export function useWrites(cluster: ShownCluster, isOn: boolean): void {
  useEffect(() => {
    const writer = new BackgroundWriter({
      view: () => cluster.state().view,
      send: (node, words) => cluster.send(node, words.join(' ')),
    });
    writer.setRunning(isOn);
    return () => writer.setRunning(false);
  }, [cluster, isOn]);
}
