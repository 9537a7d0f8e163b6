/** The public interface of lua: a deterministic Lua 5.1 implementation for Redis scripts. */
export type { ArgumentReader } from './arguments.js';
export type { Library } from './base-library.js';
export { Engine } from './engine.js';
export { compileSteps } from './load-library.js';
export { LuaError } from './lua-error.js';
export { defaultLimits, ScriptLimitError, type ScriptLimits } from './meter.js';
export { formatGeneral } from './numbers.js';
export { sha1 } from './sha1.js';
export { textOfCodes } from './texts.js';
export {
  isFunction,
  type LuaFunction,
  type LuaTable,
  type LuaValue,
  type Prototype,
} from './values.js';
