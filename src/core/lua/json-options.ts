/** The settings of `cjson`. Unlike in Redis, they are reset to the defaults before every script. */

import type { ArgumentReader } from './arguments.ts';
import type { Library } from './base-library.ts';
import type { LuaValue } from './values.ts';

export interface JsonOptions {
  /** True to encode an excessively sparse array as an object, false to raise an error. */
  convertsSparseArrays: boolean;
  sparseRatio: number;
  /** An array whose highest index is at most this is encoded as an array, however many holes it has. */
  sparseSafe: number;
  encodeDepthMax: number;
  decodeDepthMax: number;
  digits: number;
  invalidNumbers: 'off' | 'on' | 'null';
  decodesInvalidNumbers: boolean;
  keepsBuffer: boolean;
}

export const defaultJsonOptions: JsonOptions = {
  convertsSparseArrays: false,
  sparseRatio: 2,
  sparseSafe: 10,
  encodeDepthMax: 1000,
  decodeDepthMax: 1000,
  digits: 14,
  invalidNumbers: 'off',
  decodesInvalidNumbers: true,
  keepsBuffer: true,
};

const intMax = 2 ** 31 - 1;

type NumberOption = {
  [Name in keyof JsonOptions]: JsonOptions[Name] extends number ? Name : never;
}[keyof JsonOptions];
type FlagOption = {
  [Name in keyof JsonOptions]: JsonOptions[Name] extends boolean ? Name : never;
}[keyof JsonOptions];

/** Returns cjson's option functions. Each sets its option if given an argument, and returns the current value. */
export function jsonSettings(check: ArgumentReader, options: JsonOptions): Library {
  const checkCount = (args: LuaValue[], max: number) => {
    if (args.length > max) throw check.error(max + 1, 'found too many arguments');
  };
  const number = (args: LuaValue[], at: number, name: NumberOption, min: number, max: number) => {
    if (args[at - 1] === undefined) return options[name];
    const value = check.int(args, at);
    if (value < min || value > max) {
      throw check.error(1, `expected integer between ${min} and ${max}`);
    }
    options[name] = value;
    return value;
  };
  const flag = (args: LuaValue[], name: FlagOption) => {
    const [value] = args;
    if (typeof value === 'boolean') options[name] = value;
    else if (value !== undefined) options[name] = option(check, args, ['off', 'on']) === 'on';
    return options[name];
  };
  const oneNumber = (name: NumberOption, max: number) => (args: LuaValue[]) => {
    checkCount(args, 1);
    return [number(args, 1, name, 1, max)];
  };
  return {
    encode_sparse_array: (args) => {
      checkCount(args, 3);
      return [
        flag(args, 'convertsSparseArrays'),
        number(args, 2, 'sparseRatio', 0, intMax),
        number(args, 3, 'sparseSafe', 0, intMax),
      ];
    },
    encode_max_depth: oneNumber('encodeDepthMax', intMax),
    decode_max_depth: oneNumber('decodeDepthMax', intMax),
    encode_number_precision: oneNumber('digits', 14),
    encode_keep_buffer: (args) => [flag(args, 'keepsBuffer')],
    decode_invalid_numbers: (args) => [flag(args, 'decodesInvalidNumbers')],
    encode_invalid_numbers: (args) => {
      const [value] = args;
      if (typeof value === 'boolean') options.invalidNumbers = value ? 'on' : 'off';
      else if (value !== undefined) {
        options.invalidNumbers = option(check, args, ['off', 'on', 'null']);
      }
      return [options.invalidNumbers === 'null' ? 'null' : options.invalidNumbers === 'on'];
    },
  };
}

function option<Name extends string>(
  check: ArgumentReader,
  args: LuaValue[],
  names: readonly Name[],
): Name {
  const text = check.text(args, 1);
  const found = names.find((name) => name === text);
  if (found === undefined) throw check.error(1, `invalid option '${text}'`);
  return found;
}
