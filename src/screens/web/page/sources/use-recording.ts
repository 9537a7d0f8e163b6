/** Opens a recording in place of the current cluster: either a dropped file, or the page's own for rewinding. */

import { useCallback, useState } from 'react';
import { useDroppedFile } from '../input/use-dropped-file.js';
import { droppedText } from './dropped-text.js';
import { RecordedCluster } from './recorded-cluster.js';

interface OpenRecording {
  /** The open recording, or null. */
  readonly recorded: RecordedCluster | null;
  /** Why the last recording failed to open. Null after a success, or once dismissed. */
  readonly problem: string | null;
  /** Opens a recording, or returns null on failure. The function is stable across renders. */
  readonly open: (
    ...recording: ConstructorParameters<typeof RecordedCluster>
  ) => RecordedCluster | null;
  readonly leave: () => void;
  readonly showProblem: (text: string) => void;
  readonly closeProblem: () => void;
}

/** `firstProblem` is an error message to show initially. */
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
