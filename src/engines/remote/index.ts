/** The engine behind `attach --join`: `leto` processes that run elsewhere, watched through their Redis ports. */

export { attachToMembers } from './remote-engine.js';
