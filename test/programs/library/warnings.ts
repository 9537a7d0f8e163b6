import type { TestContext } from 'node:test';

/** Returns a list that receives the message of each process warning until the test ends. */
export function collectWarnings(t: TestContext): readonly string[] {
  const warnings: string[] = [];
  const add = ({ message }: Error) => warnings.push(message);
  process.on('warning', add);
  t.after(() => process.off('warning', add));
  return warnings;
}

/** Like `collectWarnings`, but each message arrives at once, and is not printed. */
export function catchWarnings(t: TestContext): string[] {
  const warnings: string[] = [];
  t.mock.method(process, 'emitWarning', (text: string) => void warnings.push(text));
  return warnings;
}
