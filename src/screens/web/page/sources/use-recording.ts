/** Replays a recording in place of the live cluster, when the user drops a file on the page or rewinds time. */

import { useCallback, useEffect, useState } from 'react';
import { decodeText, notTextProblem, thrownMessage } from '../../../../core/base/index.ts';
import { recordingInMemoryBytesMax } from '../../../../engines/recording/index.ts';
import { RecordedCluster } from './recorded-cluster.ts';

/** Tracks the open recording, and opens files dropped on the page. `firstProblem` is an error to show initially. */
export function useRecording(firstProblem: string | null = null) {
  const [recorded, setRecorded] = useState<RecordedCluster | null>(null);
  /** Why the last recording failed to open. Null after a success, or once dismissed. */
  const [problem, setProblem] = useState(firstProblem);
  /** Opens a recording, or returns null on failure. */
  const open = useCallback((...recording: ConstructorParameters<typeof RecordedCluster>) => {
    try {
      const opened = new RecordedCluster(...recording);
      setRecorded(opened);
      setProblem(null);
      return opened;
    } catch (error) {
      setProblem(thrownMessage(error));
      return null;
    }
  }, []);
  useEffect(() => {
    const allow = (event: DragEvent) => event.preventDefault();
    const take = (event: DragEvent) => {
      event.preventDefault();
      const file = event.dataTransfer?.files[0];
      if (!file) return;
      droppedText(file).then(
        (text) => open(file.name, text),
        (error: Error) => setProblem(`${file.name} ${error.message}`),
      );
    };
    addEventListener('dragover', allow);
    addEventListener('drop', take);
    return () => {
      removeEventListener('dragover', allow);
      removeEventListener('drop', take);
    };
  }, [open]);
  const leave = () => setRecorded(null);
  return { recorded, problem, open, leave, setProblem };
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
  const text = decodeText(new Uint8Array(buffer), { mayBeCut: true });
  if (text === null) throw new Error(notTextProblem);
  return text;
}
