/**
 * Values chosen to make Lua's operators and libraries slow or fail, as Lua source text. The Lua variable `N` sets their
 * size, and differs between fuzz cases.
 */

/** Returns Lua source that builds a table by running `fill` for each `i` up to N. */
const filled = (fill: string, after = '') =>
  `(function() local t = {} for i = 1, N do ${fill} end ${after} return t end)()`;

const repeated = (...units: readonly string[]) => units.map((unit) => `('${unit}'):rep(N)`);

const texts = [
  ...["''", "'a'", "'key'", "'12'", "'0x1p4'", "'\\0'", "'nan'", "'a b,c'", "('ab'):rep(100)"],
  ...repeated('a', 'aB', ' ', '1', '\\n', '\\0', '\\255', '"', '(', '()', 'word ', '%'),
  "('a'):rep(N) .. 'b' .. ('a'):rep(N)",
  "('a'):rep(N / 8) .. 'b' .. ('a'):rep(N / 8)",
  "('1'):rep(N) .. 'x'",
  "'0x' .. ('f'):rep(N)",
  "'0.' .. ('3'):rep(N)",
];

const patterns = [
  ...["'.'", "''", "'.-b'", "'(.*)(.*)b'", "'%s*$'", "'%b()'", "'%f[%w]%w+'", "'(a*)%1b'", "'()'"],
  ...["'[%a%d_]+'", "'^(.-)$'", "'(%w+) '", "'[^%s]'", "'%'", "'[a'", "('(.)'):rep(32)", "'.*'"],
  ...repeated('a?', '.-', '%a', '%f[a]'),
  ...["'[' .. ('%d'):rep(N) .. ']'", "'a*[' .. ('b'):rep(N) .. ']'", "'[' .. ('b'):rep(N)"],
];

const formats = [
  ...["'%d'", "'%5s'", "'%q'", "'%.99f'", "'%99.99e'", "'%#.99g'", "'%x'", "'%c'", "'%.20s'"],
  ...["'%s%s%s'", "'%g'", "'%f'", "'%0'", "'%1%1'"],
  ...repeated('%%', '%0', '%1', '%s'),
];

const layouts = [
  ...["'>I4'", "'d'", "'s'", "'c0'", "'dc0s'", "'!8bi32'", "'i0'", "'c2000000000'", "'c' .. N"],
  ...repeated('b', 'i32', 'x', ' ', 'd', 's', 'c0'),
  "'i' .. ('0'):rep(N)",
];

const encodings = [
  ...repeated('[', '{"a":', '\\145', '\\129\\1', '\\144', '\\207'),
  ...['1', '1.5e300', '{}', '"\\\\u00e4"', 'null'].map(
    (item) => `'[' .. ('${item},'):rep(N) .. '1]'`,
  ),
  `'"' .. ('\\\\n'):rep(N) .. '"'`,
  "'\\221\\255\\255\\255\\255' .. ('\\144'):rep(N)",
  "'\\221\\255\\255\\255\\255' .. ('\\1'):rep(N)",
  '\'{"a":[1,2,{"b":"c"}]}\'',
];

const sources = [
  ...repeated('a=1 ', 'f() ', '--\\n', ';', 'do end ', 'a=function()end ', 'a={}', 'a=b..c..d '),
  ...['+1', '.a', '()', ',1', ' or a', '..1'].map((unit) => `'return a' .. ('${unit}'):rep(N)`),
  `'return "' .. ('\\\\1'):rep(N) .. '"'`,
  "'return [[' .. ('\\n'):rep(N) .. ']]'",
  "'return ' .. ('function() return '):rep(60) .. 'a' .. (',a'):rep(N) .. (' end'):rep(60)",
  "('a=' .. ('1 ..'):rep(190) .. '1 '):rep(N / 500)",
];

const numbers = [
  ...['0', '1', '-1', '2', '16', '255', '0.1', '-0.5', '1e15', '1e308', '5e-324', '7999', '1 / 3'],
  ...['2 ^ 31', '-2 ^ 31', '2 ^ 31 - 1', '2 ^ 53', '2 ^ 63', '1 / 0', '-1 / 0', '0 / 0', 'N', '-N'],
];

const tables = [
  ...[
    '{}',
    '{3, 1, 2}',
    '{a = 1, b = {}}',
    '_G',
    'string',
    '{[2 ^ 31] = 1}',
    "{err = ('\\n'):rep(N)}",
  ],
  ...['i', '-i', 'i / 7', '{}', "'v' .. i", '1', 'type'].map((value) => filled(`t[i] = ${value}`)),
  ...["'k' .. i", 'i / 7', '{}', '-i', 'i * 2 ^ 20'].map((key) => filled(`t[${key}] = i`)),
  // These keys all have the same hash in Lua.
  filled("t[('%08d'):format(i):gsub('.', '%0xxxxxxx') .. ('x'):rep(193)] = i"),
  filled('t[2 ^ 52 + i * (2 ^ 32 - 1)] = i'),
  filled('t[i] = i', 'for i = 1, N - 1 do t[i] = nil end'),
  filled('t[i] = type', 't.x = 1'),
  filled('t = {t}'),
  filled('t[i] = t'),
  `{function_name = 'g', callback = type, flags = ${filled("t[i] = 'no-writes'")}}`,
  filled('t[i] = t[1] or ("x\\n"):rep(N)'),
  filled('t[i] = t[1] or {big_number = ("\\n"):rep(N)}'),
  filled('t[i] = t[1] or {verbatim_string = {format = "txt", string = ("x"):rep(N)}}'),
  filled('t[i] = {double = i / 7}'),
  filled('if i < 99 then t = setmetatable({}, {__index = t, __newindex = t}) end'),
  '(function() local t = {} for i = 0, 30 do t[2 ^ (30 - i)] = 1 end return t end)()',
  'setmetatable({}, {__call = type, __index = rawget, __concat = rawequal, __tostring = type})',
];

const functions = [
  ...['type', 'error', 'pcall', 'tostring', 'coroutine.yield', 'function() end'],
  ...[
    'function(...) return ... end',
    'function() return true end',
    'function(a, b) return a < b end',
  ],
  ...["function() return ('x'):rep(N) end", 'function() while true do coroutine.yield() end end'],
];

const others = ['nil', 'true', 'false', 'cjson.null', 'coroutine.create(function() end)'];

const commands = ['set', 'get', 'echo', 'rpush', 'publish', 'del', 'mset', 'xread', 'hset', 'ping'];

/**
 * Maps each letter that is used in `signatures` to the values of that kind. For example, `s` stands for strings and `n`
 * for numbers.
 */
export const valuesByKind: Readonly<Record<string, readonly string[]>> = {
  s: texts,
  p: [...patterns, ...texts.slice(-5)],
  F: formats,
  L: layouts,
  e: encodings,
  S: sources,
  n: numbers,
  t: tables,
  f: functions,
  c: commands.map((name) => `'${name}'`),
  o: others,
  v: [...texts, ...numbers],
};

/**
 * For each library function, the argument lists that get past its type checks, with one letter of `valuesByKind` per
 * argument. `*` stands for a long argument list. Functions that are not listed get numbers.
 */
export const signatures: Readonly<Record<string, readonly string[]>> = Object.fromEntries(
  (
    [
      ['string.len string.lower string.upper string.reverse redis.sha1hex', 's'],
      ['redis.error_reply redis.status_reply', 's'],
      ['string.sub string.rep string.byte tonumber error', 's sn snn'],
      ['string.find string.match string.gmatch string.gfind', 'sp spn spnn'],
      ['string.gsub', 'sps spF spf spt'],
      ['string.format', 'Fn Fs F*'],
      ['string.char math.max math.min bit.band bit.bor bit.bxor select assert', 'n* nn'],
      ['struct.pack struct.size', 'Ln Ls L*'],
      ['struct.unpack', 'Ls Lsn'],
      ['cjson.decode cmsgpack.unpack cmsgpack.unpack_one cmsgpack.unpack_limit', 'e s en'],
      ['cjson.encode cmsgpack.pack tostring type getmetatable', 't s n'],
      ['loadstring', 'S Ss ss'],
      ['load pcall xpcall coroutine.create coroutine.wrap', 'f ff f*'],
      ['next pairs ipairs unpack table.getn table.maxn table.remove', 't tn tnn'],
      ['rawget rawset table.insert table.concat', 'ts tn tnn tsn'],
      ['rawequal setmetatable', 'ss tt'],
      ['table.sort table.foreach table.foreachi', 't tf'],
      ['redis.register_function', 'sf t'],
      ['redis.call redis.pcall', 'cs css csn c* cs* s'],
    ] as const
  ).flatMap(([names, all]) => names.split(' ').map((name) => [name, all.split(' ')])),
);

/** Statements that use the values `a`, `b` and `c`, each paired with the kinds of those values. */
export const operations: readonly (readonly [signature: string, statement: string])[] = [
  ...['+', '%', '^', '..', '==', '<', '<='].map((sign) => ['vv', `r = a ${sign} b`] as const),
  ['s', 'b = b or a:sub(1, -2) .. a:sub(-1) r = a == b or a < b'],
  ['s', 'r = {[a .. i] = 1}'],
  ['t', 'r = #a'],
  ['tv', 'r = a[b]'],
  ['tv', 'a[b] = i a[b] = nil'],
  ['t', "a[i .. ''] = i a[i .. ''] = nil"],
  ['t', 'a[#a + 1] = i'],
  ['t', 'for k, v in pairs(a) do end'],
  ['t', `for ${Array.from({ length: 180 }, (_, at) => `k${at}`)} in ipairs(a) do end`],
  ['sp', 'for m in a:gmatch(b) do end'],
  ['f', 'b = b or coroutine.create(a) coroutine.resume(b, ...)'],
  ['*', 'local x, y = ...'],
  ['*', 'r = {...}'],
  ['*', 'pcall(pcall, pcall, pcall, pcall, pcall, select, 1, ...)'],
  [
    'n',
    'local function f(n) if n > 0 then f(n - 1) else for j = 1, 99 do pcall(error, "x", a) end end end f(9000)',
  ],
];
