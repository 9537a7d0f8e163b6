/** `load`, `loadstring` and the library `coroutine`. */

import type { ByteString } from '../base/index.ts';
import type { ArgumentReader } from './arguments.ts';
import type { Library } from './base-library.ts';
import { compile } from './compiler.ts';
import type { CompilerHost } from './expression-compiler.ts';
import type { Interpreter } from './interpreter.ts';
import { LuaError } from './lua-error.ts';
import { defaultLimits } from './meter.ts';
import { toText } from './operators.ts';
import { TextBuilder } from './texts.ts';
import { Chunk, Closure, Coroutine, type LuaValue } from './values.ts';

/** What compiling one byte of Lua source charges against the script's step limit and its memory limit. */
export const compileStepsPerByte = 20;
export const compiledBytesPerByte = 64;

/** The longest source that the default limits let an engine compile. Filling its memory takes one more step per byte. */
export const sourceBytesMax = Math.floor(defaultLimits.steps / (compileStepsPerByte + 1));

/** The fixed charge against the script's step limit for compiling Lua source of any length. */
const loadSteps = 400;

/** Returns the extra Lua steps that `isStrict` script limits charge for compiling, since dense code is slower. */
function compileSurcharge({ length }: ByteString): number {
  return loadSteps + length * compileStepsPerByte;
}

/** Returns the total Lua steps charged for compiling `text` when the script limits have `isStrict` set. */
export function compileSteps(text: ByteString): number {
  return text.length * compileStepsPerByte + compileSurcharge(text);
}

export function loadFunctions(host: CompilerHost, check: ArgumentReader): Library {
  const { interpreter } = host;
  const load = (source: ByteString, name: ByteString): LuaValue[] => {
    let results: LuaValue[] = [];
    const error = interpreter.protect(() => {
      if (source.startsWith('\u001b')) throw new LuaError('Attempt to load bytecode', null);
      interpreter.meter.spendSteps(source.length * compileStepsPerByte);
      interpreter.meter.spendBytes(source.length * compiledBytesPerByte);
      interpreter.meter.surcharge(compileSurcharge(source));
      const context = { ...host, chunk: new Chunk(name) };
      const prototype = compile(context, source, interpreter.nativeDepth);
      results = [new Closure(interpreter.meter.takeId(), prototype, [])];
    });
    return error === null ? results : [undefined, error.value];
  };
  return {
    loadstring: (args) => {
      const source = check.text(args, 1);
      return load(source, check.optionalText(args, 2, source));
    },
    load: (args) => {
      const name = check.optionalText(args, 2, '=(load)');
      const reader = check.function(args, 1);
      const source = new TextBuilder(interpreter.meter);
      for (;;) {
        const [value] = interpreter.call(reader, []);
        const piece = value === undefined ? '' : toText(interpreter.meter, value);
        if (piece === '') return load(source.join(), name);
        if (piece === undefined) {
          throw interpreter.errorInCall('reader function must return a string');
        }
        interpreter.meter.spendBytes(piece.length);
        source.add(piece);
      }
    },
  };
}

export function coroutineLibrary(interpreter: Interpreter, check: ArgumentReader): Library {
  const create = (args: LuaValue[]) => {
    const [body] = args;
    if (!(body instanceof Closure)) throw check.error(1, 'Lua function expected');
    interpreter.meter.spendSteps(coroutineSteps);
    interpreter.meter.spendBytes(coroutineBytes);
    return new Coroutine(interpreter.meter.takeId(), body);
  };
  const coroutine = (args: LuaValue[]) => {
    const [value] = args;
    if (!(value instanceof Coroutine)) throw check.error(1, 'coroutine expected');
    return value;
  };
  const resume = (target: Coroutine, args: LuaValue[]) => {
    if (target.status === 'suspended') return interpreter.resume(target, args);
    return new LuaError(`cannot resume ${target.status} coroutine`, interpreter.place);
  };
  return {
    create: (args) => [create(args)],
    resume: (args) => {
      const results = resume(coroutine(args), args.slice(1));
      return results instanceof LuaError ? [false, results.value] : [true, ...results];
    },
    yield: (args) => interpreter.yield(args),
    status: (args) => [coroutine(args).status],
    running: () => [interpreter.thread.id === 0 ? undefined : interpreter.thread],
    wrap: (args) => {
      const target = create(args);
      const continued = (values: LuaValue[]) => {
        const results = resume(target, values);
        if (!(results instanceof LuaError)) return results;
        const { value } = results;
        throw typeof value === 'string' ? interpreter.errorInCall(value) : results;
      };
      return [interpreter.newFunction(continued, [target])];
    },
  };
}

/** What creating a coroutine charges against the script's step limit. */
const coroutineSteps = 40;

/** The estimated memory of a coroutine with its first frame. */
const coroutineBytes = 512;
