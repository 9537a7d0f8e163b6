/** Opens recordings in place of what the page shows: those that are dropped onto it, and its own. */

import { useCallback, useState } from 'react';
import { useDroppedFile } from '../input/use-dropped-file.js';
import { droppedText } from './dropped-text.js';
import { RecordedCluster } from './recorded-cluster.js';

interface OpenRecording {
  /** Null while the page shows something else. */
  readonly recorded: RecordedCluster | null;
  /** Why the last one could not be opened. Null when it could, and once that is read. */
  readonly problem: string | null;
  /** Returns null when it cannot be opened. It stays the same function. */
  readonly open: (
    ...recording: ConstructorParameters<typeof RecordedCluster>
  ) => RecordedCluster | null;
  readonly leave: () => void;
  readonly showProblem: (text: string) => void;
  readonly closeProblem: () => void;
}

/** `firstProblem` is one that the page begins with. */
export function useRecording(firstProblem: string | null = null): OpenRecording {
  const [recorded, setRecorded] = useState<RecordedCluster | null>(null);
  const [problem, setProblem] = useState(firstProblem);
  const open = useCallback<OpenRecording['open']>((...recording) => {
    try {
      const opened = new RecordedCluster(...recording);
      setRecorded(opened);
      setProblem(null);
      return opened;
    } catch (error) {
      setProblem(error instanceof Error ? error.message : String(error));
      return null;
    }
  }, []);
  useDroppedFile((file) => {
    droppedText(file).then(
      (text) => open(file.name, text),
      (error: Error) => setProblem(`${file.name} ${error.message}`),
    );
  });
  const leave = () => setRecorded(null);
  return {
    recorded,
    problem,
    open,
    leave,
    showProblem: setProblem,
    closeProblem: () => setProblem(null),
  };
}
