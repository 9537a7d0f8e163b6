/** Converts Redis replies to Lua values, and a script's return value to a Redis reply, as Redis does. */

import {
  arrayReply,
  type ByteString,
  bigNumberReply,
  booleanReply,
  bulkReply,
  doubleReply,
  errorReply,
  integerReply,
  mapReply,
  nullReply,
  type Reply,
  type Resp3Array,
  textReply,
  unreachable,
  valueBytesMax,
} from '../../../base/index.ts';
import {
  beforeNul,
  type Engine,
  type LuaTable,
  type LuaValue,
  ScriptLimitError,
  textOfCodes,
} from '../../../lua/index.ts';
import { formatDouble, toDouble } from '../../numbers/doubles.ts';
import { firstRuleSet, type RuleSet } from '../../rule-sets.ts';

/** The RESP version set by redis.setresp. Under RESP2, maps reach Lua as flat arrays and null as `false`. */
export type ScriptProtocol = 2 | 3;

/** The maximum nesting depth of the tables that a script returns. */
const replyDepthMax = 200;

/** The estimated memory overhead per reply item. String contents are shared with Lua, and not counted. */
const replyBytes = 64;

/** How much each item of a script's reply counts towards the script's limit on execution steps. */
const itemSteps = 10;

/**
 * The maximum total size of the strings in a script's reply, which is the most that can be sent to a client. Log
 * entries under the oldest limits (rule-sets.ts) get `lenientTextBytesMax`, which only prevents running out of memory.
 */
const textBytesMax = 2 * valueBytesMax;
const lenientTextBytesMax = 1024 * 1024 * 1024;

const tooDeep = errorReply('ERR reached lua stack limit');

export function toLua(engine: Engine, reply: Reply, protocol: ScriptProtocol): LuaValue {
  switch (reply.type) {
    case 'simple':
      return field(engine, 'ok', reply.text);
    case 'error':
      return field(engine, 'err', reply.text);
    case 'integer':
      return Number(reply.value);
    case 'bulk':
      engine.interpreter.meter.spendBytes(reply.bytes.length);
      return reply.resp3 === 'double' && protocol === 3
        ? field(engine, 'double', toDouble(reply.bytes, firstRuleSet) ?? 0)
        : reply.bytes;
    case 'null':
      return protocol === 3 ? undefined : false;
    case 'array':
      return arrayToLua(engine, reply, protocol);
    case 'map':
      return mapToLua(engine, reply.pairs, protocol);
    default:
      return unreachable(reply);
  }
}

function arrayToLua(
  engine: Engine,
  { items, resp3 }: Extract<Reply, { readonly type: 'array' }>,
  protocol: ScriptProtocol,
): LuaTable {
  engine.interpreter.meter.spendSteps(2 * items.length);
  const values = items.map((item) => toLua(engine, item, protocol));
  if (protocol === 2 || resp3 === undefined || resp3 === 'push') return engine.list(values);
  return resp3ToLua(engine, values, resp3);
}

function resp3ToLua(engine: Engine, values: readonly LuaValue[], resp3: Resp3Array): LuaTable {
  if (resp3 === 'pairs') {
    const pairCount = values.length / 2;
    const pairs = Array.from({ length: pairCount }, (_, at) => values.slice(2 * at, 2 * at + 2));
    return engine.list(pairs.map((pair) => engine.list(pair)));
  }
  const table = engine.interpreter.newTable();
  for (const value of values) {
    const isPair = resp3 === 'map' && isTable(value);
    if (isPair) table.set(value.get(1), value.get(2));
    else table.set(value, true);
  }
  return field(engine, resp3, table);
}

/** The cost, in script execution steps, of converting one key-value pair of a map reply to Lua. */
const pairSteps = 8;

function mapToLua(
  engine: Engine,
  pairs: readonly (readonly [Reply, Reply])[],
  protocol: ScriptProtocol,
): LuaTable {
  engine.interpreter.meter.spendSteps(pairSteps * pairs.length);
  if (protocol === 2) {
    const values: LuaValue[] = [];
    pairs.forEach((pair) => {
      values.push(toLua(engine, pair[0], protocol), toLua(engine, pair[1], protocol));
    });
    return engine.list(values);
  }
  const table = engine.interpreter.newTable();
  for (const [key, value] of pairs) {
    table.set(toLua(engine, key, protocol), toLua(engine, value, protocol));
  }
  return field(engine, 'map', table);
}

/** Returns a table with one field, such as `{ok = 'PONG'}`. */
export function field(engine: Engine, name: ByteString, value: LuaValue): LuaTable {
  const table = engine.interpreter.newTable(0, 1);
  table.set(name, value);
  return table;
}

/** Converts a script's return value to a reply. The conversion counts against the script's limits. */
export class ReplyMaker {
  readonly #engine: Engine;
  readonly #protocol: ScriptProtocol;
  readonly #rules: RuleSet;
  #textBytes = 0;

  /** Use a new instance for each reply, because it accumulates the reply's size. */
  constructor(engine: Engine, protocol: ScriptProtocol, rules: RuleSet) {
    this.#engine = engine;
    this.#protocol = protocol;
    this.#rules = rules;
  }

  make(value: LuaValue, depth = 0): Reply {
    const { interpreter } = this.#engine;
    interpreter.heldBytes += replyBytes;
    interpreter.meter.spendBytes(replyBytes);
    interpreter.meter.spendSteps(itemSteps);
    if (typeof value === 'string') {
      interpreter.meter.spendSteps(value.length >> 6);
      return bulkReply(this.#counted(value));
    }
    if (typeof value === 'number') return integerReply(toReplyInteger(value));
    if (value === true || value === false) return this.#fromBoolean(value);
    if (!isTable(value)) return nullReply;
    return depth > replyDepthMax ? tooDeep : this.#fromTable(value, depth + 1);
  }

  #fromBoolean(value: boolean): Reply {
    if (this.#protocol !== 3) return value ? integerReply(1) : nullReply;
    return this.#rules.runsScriptsAs72 ? booleanReply(value) : integerReply(Number(value));
  }

  #fromTable(table: LuaTable, depth: number): Reply {
    const error = table.get('err');
    if (typeof error === 'string')
      return errorReply(this.#line(error, this.#rules.runsScriptsAs72));
    const status = table.get('ok');
    if (typeof status === 'string') return { type: 'simple', text: this.#line(status) };
    const double = table.get('double');
    if (Number.isNaN(double) && this.#rules.runsScriptsAs72) return doubleReply('nan');
    if (typeof double === 'number')
      return doubleReply(showDouble(this.#engine, double, this.#rules));
    const bigNumber = table.get('big_number');
    if (typeof bigNumber === 'string') {
      this.#engine.interpreter.meter.surcharge(bigNumber.length);
      const digits = onOneLine(this.#counted(bigNumber));
      return this.#rules.runsScriptsAs72 ? bigNumberReply(digits) : bulkReply(digits);
    }
    const verbatim = table.get('verbatim_string');
    const text = isTable(verbatim) && this.#verbatim(verbatim);
    if (text) return text;
    const map = table.get('map');
    if (isTable(map)) return mapReply(this.#pairsOf(map, depth));
    const set = table.get('set');
    if (isTable(set)) return arrayReply(this.#keysOf(set, depth), 'set');
    const items: Reply[] = [];
    for (let item = table.get(1); item !== undefined; item = table.get(items.length + 1)) {
      items.push(this.make(item, depth));
    }
    return arrayReply(items);
  }

  #verbatim(table: LuaTable): Reply | null {
    const [text, format] = [table.get('string'), table.get('format')];
    if (typeof text !== 'string') return null;
    if (!this.#rules.runsScriptsAs72) return bulkReply(this.#counted(text));
    if (typeof format !== 'string') return null;
    return textReply(this.#counted(text), beforeNul(format.slice(0, 3)).padEnd(3));
  }

  #line(text: ByteString, isTrimmed = false): ByteString {
    this.#engine.interpreter.meter.spendSteps(text.length);
    const line = asCText(this.#counted(text), this.#rules);
    return onOneLine(isTrimmed ? withoutLineEnds(line) : line);
  }

  /**
   * Adds `text` to the reply's size, and aborts the script if that exceeds the limit. A string counts each time it
   * occurs, because each occurrence is copied when the reply is sent or saved.
   */
  #counted(text: ByteString): ByteString {
    const bytesMax = this.#engine.interpreter.meter.isStrict ? textBytesMax : lenientTextBytesMax;
    this.#textBytes += text.length;
    if (this.#textBytes <= bytesMax) return text;
    throw new ScriptLimitError(
      `the script was ended since it returned more than ${bytesMax} bytes`,
    );
  }

  #pairsOf(map: LuaTable, depth: number): (readonly [Reply, Reply])[] {
    const pairs: (readonly [Reply, Reply])[] = [];
    for (let found = map.next(undefined); found; found = map.next(found[0])) {
      pairs.push([this.make(found[0], depth), this.make(found[1], depth)]);
    }
    return pairs;
  }

  #keysOf(set: LuaTable, depth: number): Reply[] {
    const keys: Reply[] = [];
    for (let found = set.next(undefined); found; found = set.next(found[0])) {
      keys.push(this.make(found[0], depth));
    }
    return keys;
  }
}

/** Ends a text at its first NUL, where Redis handles it as a string of C. */
export function asCText(text: ByteString, rules: RuleSet): ByteString {
  return rules.runsScriptsAs72 ? beforeNul(text) : text;
}

/** Removes CR and LF from the end of a text. A pattern for that could take quadratic time. */
export function withoutLineEnds(text: ByteString): ByteString {
  let end = text.length;
  while (text[end - 1] === '\r' || text[end - 1] === '\n') end -= 1;
  return text.slice(0, end);
}

/** Replaces CR and LF with spaces, as Redis does, because status and error replies must be a single line. */
export function onOneLine(text: ByteString): ByteString {
  if (!/[\r\n]/.test(text)) return text;
  return textOfCodes(text.length, (at) => {
    const code = text.charCodeAt(at);
    return code === 0x0d || code === 0x0a ? 0x20 : code;
  });
}

/** The execution steps charged to a script for formatting a number that is not a safe integer. */
const doubleSteps = 100;

/** Returns a number as Redis writes it in commands and replies. */
export function showDouble({ interpreter }: Engine, value: number, rules: RuleSet): ByteString {
  if (!Number.isSafeInteger(value)) interpreter.meter.surcharge(doubleSteps);
  return formatDouble(value, rules);
}

export function isTable(value: LuaValue): value is LuaTable {
  return typeof value === 'object' && 'isReadonly' in value;
}

/** Truncates to an integer. A value outside the 64-bit range becomes INT64_MIN, as with the C cast in Redis. */
function toReplyInteger(value: number): number | bigint {
  const integer = Math.trunc(value);
  if (Number.isSafeInteger(integer)) return integer + 0;
  return Math.abs(integer) < 2 ** 63 ? BigInt(integer) : -(2n ** 63n);
}
