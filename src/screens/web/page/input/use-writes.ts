import { useEffect } from 'react';
import { BackgroundWriter } from '../../../picture/index.js';
import type { ShownCluster } from '../sources/shown-cluster.js';

/** Runs the background writes while `isOn`. */
export function useWrites(world: ShownCluster, isOn: boolean): void {
  useEffect(() => {
    const writer = new BackgroundWriter({
      view: () => world.state().view,
      send: (node, words) => world.send(node, words.join(' ')),
    });
    writer.setRunning(isOn);
    return () => writer.setRunning(false);
  }, [world, isOn]);
}
