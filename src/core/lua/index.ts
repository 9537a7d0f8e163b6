/** The public interface of lua: a deterministic Lua 5.1 implementation for Redis scripts. */
export type { ArgumentReader } from './arguments.ts';
export { type Library, showValue } from './base-library.ts';
export {
  afterBlanks,
  type Binary,
  beforeNul,
  bitsOf,
  doubleExponentMin,
  halfEven,
  nearestMagnitude,
  parseHex,
  roundBinary,
} from './c-text.ts';
export { Engine } from './engine.ts';
export { compileSteps } from './load-library.ts';
export { LuaError } from './lua-error.ts';
export { defaultLimits, ScriptLimitError, type ScriptLimits } from './meter.ts';
export { formatFixed, formatGeneral } from './numbers.ts';
export { toNumber, toText } from './operators.ts';
export { sha1 } from './sha1.ts';
export { textOfCodes } from './texts.ts';
export {
  isFunction,
  type LuaFunction,
  type LuaTable,
  type LuaValue,
  type Prototype,
} from './values.ts';
