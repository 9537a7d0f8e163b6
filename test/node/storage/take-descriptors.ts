import assert from 'node:assert/strict';
import { closeSync, openSync } from 'node:fs';
import { devNull } from 'node:os';

/** Uses up all file descriptors of this process. Returns a function that releases them. */
export function takeAllDescriptors(): () => void {
  const taken: number[] = [];
  try {
    for (;;) taken.push(openSync(devNull, 'r'));
  } catch (error) {
    assert.equal((error as NodeJS.ErrnoException).code, 'EMFILE');
  }
  return () => {
    for (const descriptor of taken.splice(0)) closeSync(descriptor);
  };
}
