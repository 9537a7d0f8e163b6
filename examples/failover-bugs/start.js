import { onTestFinished } from 'vitest';
import { disconnectAll } from './apps/connect.js';

/** `npm test` runs the right version of each application, and `npm run test:wrong` the wrong one. */
export const version = import.meta.env.MODE === 'wrong' ? 'wrong' : 'right';

/** Starts an instance of an application, and disconnects it when the test ends. */
export function start(versions) {
  onTestFinished(disconnectAll);
  return versions[version]();
}
