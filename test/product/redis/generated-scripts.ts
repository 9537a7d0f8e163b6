/** Generates scripts and libraries that try each function of the `redis` table, and each way to read or write a number. */

type Words = readonly string[];

const evaluate = (script: string): Words => ['eval', script, '1', 'key'];
const spaced = (text: string) => text.trim().split(/\s+/);

/** Numbers at which a conversion rounds a tie, carries into the next power of ten, or changes its notation. */
const formatted = [
  ...spaced('0 -0.5 0.25 0.125 0.1 1e-4 9.5e-5 1e15 1e21 1e100 2^53 2^63 2^-1074 1/0 -1/0'),
  ...spaced('1.5 2.5 8.5 9.5 9.75 99.5 999999.5 99999999999999.5').flatMap((half) =>
    spaced('1 -1 10 100 1e5 1e15').map((factor) => `${half}*${factor}`),
  ),
  ...Array.from({ length: 60 }, (_, at) => `${2 * at + 1}*2^-${95 + 2 * at}`),
];
const conversions = spaced('% %# %+012 %-9').flatMap((flags) =>
  spaced('.0 .1 .2 .5 .6 .14 .17 .98 .99').flatMap((precision) =>
    spaced('e f g G').map((letter) => `'${flags}${precision}${letter}'`),
  ),
);

export const formatCalls = formatted.map((number) =>
  evaluate(`local x, texts = ${number}, {}
    for at, format in ipairs{${conversions.join(',')}} do texts[at] = format .. ' ' .. format:format(x) end
    for digits = 14, 1, -1 do
      cjson.encode_number_precision(digits)
      texts[#texts + 1] = select(2, pcall(cjson.encode, x))
    end
    cjson.encode_number_precision(14)
    return {tostring(x), texts}`),
);

const mantissas = spaced(`0 1 .8 1.8 3 1.80000000000008 1.00000000000018 1.000000000000080000000001
  1.fffffffffffff8 ${'f'.repeat(300)} .${'0'.repeat(300)}1`);
const powers = spaced(
  '0 1 52 1023 1024 1200 -1022 -1073 -1074 -1075 -1076 -1200 99999999999 -99999999999',
);
const numerals = [
  ...mantissas.flatMap((mantissa) => powers.map((power) => `0x${mantissa}p${power}`)),
  ...spaced(String.raw`1\0 1\0x \0 1\32\0x 0x10\0 1e\0 0x 0x. 0xp1 0x1p 1x1 -0x0 +0x1 1e400 1e-400 inf
    infinit INFINITY nan nan() nan(a_1) nan(-) nan( \t1\n 1\0112 . 1. .1e1 1e+ --1`),
];

export const numeralCalls = numerals.map((numeral) =>
  evaluate(`local text = '${numeral}'
    local function show(ok, x)
      if not ok or not x then return 'none' end
      return x ~= x and 'nan' or ('%.17g'):format(x)
    end
    return {
      show(true, tonumber(text)), show(true, tonumber(text, 16)), show(pcall(function() return text * 1 end)),
      show(pcall(math.abs, text)), show(pcall(cjson.decode, text)),
      show(pcall(function() return tonumber(loadstring('return ' .. text:match('%Z*'))()) end)),
    }`),
);

const values =
  spaced(String.raw`nil true false 0 1 2 3 2.9 3.5 4 -0.5 -1 0.1 1e100 1/3 2^32+2 '2' '3' '0x2'
  '\0322\32' '' 'x' 'a\0b' '-A\32b\r\n' 'a\32b\0c' {}`);
const functions =
  spaced(`setresp log set_repl sha1hex error_reply status_reply acl_check_cmd call pcall
  replicate_commands breakpoint debug`);
const fields = spaced('ok err double big_number verbatim_string map set');

export const libraryCalls = [
  ...functions.flatMap((name) =>
    ['', ...values, ...values.map((value) => `${value}, 'x'`)].flatMap((args) => [
      evaluate(`return {redis.${name}(${args})}`),
      evaluate(`return cjson.encode{pcall(redis.${name}${args && ','} ${args})}`),
    ]),
  ),
  ...values.flatMap((value) => [
    evaluate(`redis.setresp(3) return {${value}}`),
    evaluate(`return {verbatim_string = {format = ${value}, string = 'text'}}`),
    ...fields.map((name) => evaluate(`return {${name} = ${value}}`)),
  ]),
  evaluate("return {verbatim_string = {format = 'markdown', string = 'a\\0b'}}"),
  evaluate('return {double = 0/0}'),
  evaluate("return cjson.encode(redis.pcall('incr', 'a', 'b'))"),
  evaluate("return cjson.encode(redis.pcall('incrby', 'a', 'b'))"),
  evaluate("return redis.call('waitaof', 0, 0, 0)"),
  ...spaced('nil true').map((value) => evaluate(`error(${value})`)),
  // Redis 7.2 crashes if an error is a table without a text in `err`, and sends the line breaks of a raised error.
  ...values
    .filter((value) => !/^(nil|true|false|\{\})$|\\n/.test(value))
    .flatMap((value) => [evaluate(`error(${value}, 0)`), evaluate(`error{err = ${value}}`)]),
];

export const headerCalls = spaced('eval eval_ro').flatMap((name) =>
  ['', ...spaced('flags= flags=, flags=no-writes flags=NO-WRITES flags=allow-oom x')].map(
    (option): Words => [name, `#!lua ${option}\nreturn 1`, '0'],
  ),
);

const waitingCalls = [
  ...spaced('blpop brpop bzpopmin bzpopmax').map((name) => `'${name}', 'none', KEYS[1]`),
  "'brpoplpush', KEYS[1], 'other'",
  "'blmove', KEYS[1], 'other', 'left', 'right'",
  "'wait', 1",
  "'wait', 'x'",
];
const fillings = ["'del', KEYS[1]", "'rpush', KEYS[1], 'a'", "'zadd', KEYS[1], 1.5, 'a'"];

export const blockingCalls = waitingCalls.flatMap((call) =>
  fillings.flatMap((filling) =>
    spaced("0 0.1 -1 'x' 0,0").flatMap((timeout) =>
      [2, 3].map((protocol) =>
        evaluate(`redis.setresp(${protocol}) redis.call('flushall') redis.call(${filling})
          return {redis.pcall(${call}, ${timeout}) or 'none', redis.call('dbsize')}`),
      ),
    ),
  ),
);

const callback = 'function() return 1 end';
const topLevels = [
  ...spaced(`math string table cjson pcall type tostring _G KEYS redis.call redis.pcall redis.sha1hex
    redis.setresp redis.error_reply redis.REPL_ALL redis.log redis.LOG_DEBUG redis.REDIS_VERSION
    redis[1] redis[true] ('x'):upper() redis.log(0,'x')`).map(
    (name) => `local x = ${name} redis.register_function('f', ${callback})`,
  ),
  ...spaced('x redis redis.x').map((name) => `${name} = 1`),
  ...spaced('breakpoint debug replicate_commands set_repl acl_check_cmd').map(
    (name) => `redis.register_function('f', function() return type(redis.${name}) end)`,
  ),
  `local add = redis.register_function add('f', function() add('g', ${callback}) end)`,
  ...spaced(`FLAGS={'NO-WRITES'} flags={1} flags={'no-writes',nil,'x'} Description=1/3 description={} [1]=1
    [true]=1 CALLBACK=1`).map(
    (field) => `redis.register_function{function_name='f', callback=${callback}, ${field}}`,
  ),
];

export const functionLoads = topLevels.flatMap((code): Words[] => [
  ['function', 'flush'],
  ['function', 'load', `#!lua name=library\n${code}`],
  ['function', 'list', 'withcode'],
  ['fcall', 'f', '0'],
]);
