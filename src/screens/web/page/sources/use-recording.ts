/** Replays a recording in place of the live cluster, when the user drops a file on the page or rewinds time. */

import { useCallback, useEffect, useRef, useState } from 'react';
import { decodeText, textFormOf } from '../../../../core/base/index.js';
import { recordingInMemoryBytesMax } from '../../../../engines/recording/index.js';
import { RecordedCluster } from './recorded-cluster.js';

interface OpenRecording {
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

/** Tracks the open recording, and opens files dropped on the page. `firstProblem` is an error to show initially. */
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

function useDroppedFile(onFile: (file: File) => void): void {
  const latest = useRef(onFile);
  latest.current = onFile;
  useEffect(() => {
    const allow = (event: DragEvent) => event.preventDefault();
    const take = (event: DragEvent) => {
      event.preventDefault();
      const file = event.dataTransfer?.files[0];
      if (file) latest.current(file);
    };
    addEventListener('dragover', allow);
    addEventListener('drop', take);
    return () => {
      removeEventListener('dragover', allow);
      removeEventListener('drop', take);
    };
  }, []);
}

/** Reads a dropped recording. Rejects with an error whose message completes the sentence "<file> ...". */
async function droppedText(file: Blob): Promise<string> {
  if (file.size > recordingInMemoryBytesMax) {
    const limit = `${recordingInMemoryBytesMax / 1024 ** 2} MiB`;
    throw new Error(`is larger than ${limit}; play it with leto-cluster replay`);
  }
  const buffer = await file.arrayBuffer().catch(() => {
    throw new Error("can't be read; drop the file of a recording, not a folder");
  });
  const bytes = new Uint8Array(buffer);
  const { problem } = textFormOf(bytes);
  if (problem !== null) throw new Error(problem);
  return decodeText(bytes);
}
