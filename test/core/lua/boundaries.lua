-- Each later paragraph runs as a script that begins with this one.
-- `try` calls a function with each combination of the listed arguments, and notes its results or its error.
local lines, none, inf = {}, {}, 1 / 0
local function show(...)
  local parts = {}
  for at = 1, select('#', ...) do
    local value = select(at, ...)
    local kind = type(value)
    if value ~= value then parts[at] = 'nan'
    elseif kind == 'string' then parts[at] = '"' .. value .. '"'
    elseif kind == 'number' or kind == 'boolean' then parts[at] = tostring(value)
    elseif kind == 'table' then
      local fields = {}
      for key, field in pairs(value) do fields[#fields + 1] = show(key) .. '=' .. show(field) end
      parts[at] = '{' .. table.concat(fields, ' ') .. '}'
    else parts[at] = kind end
  end
  return table.concat(parts, ', ')
end
local function try(name, callee, ...)
  local lists, args = {...}, {}
  local function choose(at, call)
    for _, value in ipairs(lists[at] or {none}) do
      args[at] = value
      -- `none` ends the arguments.
      if value == none then lines[#lines + 1] = {call, show(pcall(callee, unpack(args, 1, at - 1)))}
      else choose(at + 1, call .. ' ' .. show(value)) end
    end
  end
  choose(1, name)
end
local function tryAll(library, names, ...)
  for name in names:gmatch('%S+') do try(name, library[name], ...) end
end
local function words(text)
  local all = {}
  for word in text:gmatch('%S+') do all[#all + 1] = word end
  return all
end
local function bytes()
  local all = {}
  for code = 0, 255 do all[code + 1] = code end
  return string.char(unpack(all))
end
local function run(source, ...) return assert(loadstring(source, '=source'))(...) end

local positions = {none, -4, -3, -1, 0, 1, 2.9, 3, 4}
tryAll(string, 'sub byte', {'abc'}, positions, positions)
tryAll(string, 'find match', {'a.a'}, {'', 'a', '.', '^a', 'a$', '()'}, positions, {none, true})
tryAll(string, 'upper lower reverse len', {none, '', 12, true, bytes()})
try('rep', string.rep, {'', 'ab'}, {none, -1, 0, 1, 2.9, '2', 'x'})
try('char', string.char, {none, -1, 0, 255, 256}, {none, 65, 256})
try('sha1hex', function(size) return redis.sha1hex(bytes():sub(-size)) end, {1, 55, 56, 63, 64, 65, 119, 120, 256})

local all = bytes()
try('class', function(class) return all:gsub(class, '') end,
  words('%A %C %D %L %P %S %U %W %X %Z %a %. [^b-y] [^%d_] [^]] [^a-] [^%]-] [^%a-z] [^z-a] [%W1]'))
local patterns = words([[a* a+ a- a? a-b a*ab a+a a?ab .-$ ^a* b$ $b a^ (a)(b) ((a)b) (a*)b%1 (a)%2 (a%1) %0 ()b()
  %b() %baa %b( %f[%w]%w+ %f[%W] %f[%z] %fa [ab]+ [a [^ (a a) a% %(.*%) %(.-%)]])
local texts = {'', 'aabaa', 'b (a(b)) ab', '(($b'}
try('find', string.find, texts, patterns)
try('gsub', string.gsub, texts, patterns, {'<%1>'})
try('gmatch', function(text, pattern)
  local found = {}
  for first, second in text:gmatch(pattern) do found[#found + 1] = show(first, second) end
  return found
end, {'aabaa'}, patterns)
try('gsub', string.gsub, {'abab'}, {'', '(a)(b)', '^.', '.'},
  {'%0%%', '%2-%1', '%3', '%x', 7, true, {a = 1, b = false}, {a = {}}, string.upper}, {none, 0, 1})
try('gsub', string.gsub, {'123456789'}, {('(.)'):rep(9)}, {'%9%8'})
try('captures', function(count) return select('#', ('a'):match(('()'):rep(count))) end, {32, 33})

local function format(style, kind, value) return ('%' .. style .. kind):format(value) end
local styles = {'', '6', '-6', '06', '-06', '+', ' ', '#', '.0', '#.0', '+08.3'}
try('format', format, styles, words('d u o x X'), {0, -1, 255.9})
try('format', format, styles, words('e f g G'), {0, -2.5, 0.0001, 1e6, inf})
try('format', format, {'.0', '.1', '.2', '.17'}, words('E f g'), {0.5, 1.5, 0.125, 0.375, 0.15, 25, 1e-5, 2^53, 1e22})
try('format', format, {'', '4', '-4', '.1', '.0'}, {'s', 'c'}, {65, 'a\0b', ('x'):rep(98) .. '\0', ('x'):rep(99) .. '\0'})
try('format', format, {'', '-----', '------', '99', '100', '.100'}, {'i', 'x', 'y'}, {2^53, 2^63})
try('format', string.format, {'%q', 'a%%b%sc', '%s%s'}, {none, 'a"\\\n\r\0\1'})
try('tostring', tostring, {none, 1e14 - 1, 1e14, -1e14, 1e15, 0.1, 1 / 3, 1e-4, 1e-5, 1e100, 5e-324, -inf})
try('tonumber', tonumber, {none, '', '\t1\r', '\b1', '1\14', '1 1', unpack(words('10 -1 +1 1. .5 . 1e2 1e 0x1F -0x1 0x 0x.8p1 z Z 2 inf -inf ffffffffffffffff 10000000000000000'))},
  {none, 1, 2, 10, 16, 36, 37})

local numbers = {-inf, -746, -41, -4, -2, -1, -0.5, -1e-9, 0, 5e-324, 1e-5, 0.3, 0.99, 1, 1.6, 3, 5, 15, 39, 709, 710, 712, 1e22, inf, 0 / 0}
tryAll(math, 'abs ceil floor sqrt deg rad exp log log10 sin cos tan asin acos atan sinh cosh tanh frexp', numbers)
try('modf', math.modf, {-inf, -2, -1.5, 0, 0.25, inf})
local operands = {-inf, -3, -1, 0, 0.5, 1, 2, 2000, inf}
tryAll(math, 'pow atan2 fmod', operands, operands)
try('ldexp', math.ldexp, {0, 1, -1.5, 5e-324}, {-1074, -1, 0, 2, 1023, 1024, 2097})
tryAll(math, 'min max', {none, 2}, {none, 1, 3, 'x'}, {none, 0, 4})
try('random', function(seed, ...) math.randomseed(seed) return math.random(...), math.random(...) end,
  {0, 70000, -1}, {none, 0, 1, 100}, {none, 1, 1000}, {none, 1})
local integers = {0, -1, 1.5, 2.5, 0x12345678, 2^31, 2^32 + 5}
tryAll(bit, 'tobit bnot bswap', integers)
tryAll(bit, 'lshift rshift arshift rol ror tohex', {0x92345678}, {none, -4, 0, 1, 8, 9, 31, 32})
tryAll(bit, 'band bor bxor', {0xff5}, integers, {none, 6})

local positions = {none, -1, 0, 1, 3, 4, 5}
for _, name in ipairs({'insert', 'remove'}) do
  try(name, function(...) local list = {'a', 'b', 'c'} return list, table[name](list, ...) end, positions, {none, 'x'}, {none, 1})
end
try('concat', table.concat, {{'a', 2, 'c'}}, {none, '-'}, positions, positions)
try('unpack', unpack, {{'a', 'b', 'c'}}, positions, positions)
try('select', select, {'#', -3, -2, -1, 0, 1, 2, 3, 4}, {'a'}, {'b'})
tryAll(table, 'maxn getn', {{}, {1, nil, 3}, {1, nil, 3, nil}, {nil, 2}, {[1.5] = 1}, {[-1] = 1, x = 1}, {1, [2] = 1, [4] = 1}})
tryAll(table, 'foreach foreachi', {{1, 2, 3}}, {function(_, value) if value == 3 then return false end end})
try('sort', function(size, step)
  local list, compared = {}, 0
  for at = 1, size do list[at] = at * step % 31 end
  table.sort(list, function(a, b) compared = compared + 1 return a % 8 < b % 8 end)
  return table.concat(list, ' '), compared
end, {0, 1, 2, 3, 4, 5, 9, 30}, {1, 7, 12, 30})
-- The order of keys and the length of a table with holes show how the table has grown.
try('table', function(keyOf, size, step)
  local all, lengths = {}, {}
  keyOf = loadstring('local n = ... return ' .. keyOf)
  for at = 1, size do
    all[keyOf(at * step % 23)] = at
    if at % 3 == 0 then all[keyOf((at - 1) * step % 23)] = nil end
    lengths[at] = #all
  end
  return all, table.concat(lengths, ' ')
end, {'n', 'n - 5', 'n / 2', '"k" .. n', '("a"):rep(n) .. n', 'n > 2 and n or n == 1'}, {4, 9, 40}, {1, 5, 22})

-- The compiler treats constants, variables and conditions separately.
try('operator', function(form, operator)
  local compiled = loadstring('local a, b = ... ' .. form:gsub('@', {['@'] = operator}), '=source')
  local results = {}
  for at, pair in ipairs({{2, 2}, {-7, 2}, {3, -2}, {'10', '9'}, {'a', 'a'}, {'2', 2}, {false, 1}, {1, {}}}) do
    results[at] = show(pcall(compiled, pair[1], pair[2]))
  end
  return table.concat(results, '; ')
end, {'return a @ b', 'return a @ 2', 'return 2 @ b', 'if a @ b then return 1 end', 'local function f(x) return x end return f(a) @ f(b)'},
  words('+ - * / % ^ .. == ~= < <= > >= and or'))
local operators = words('+ - * / % ^ .. == < and or')
try('precedence', function(first, second) return run('return -7 ' .. first .. ' 3 ' .. second .. ' 2') end, operators, operators)
try('metamethod', function(event, expression)
  local calls = {}
  local meta = {['__' .. event] = function(a, b) calls[#calls + 1] = show(a, b) return 0 end}
  return pcall(run, 'local a, b = ... return ' .. expression, setmetatable({1}, meta), setmetatable({2}, meta)), calls
end, words('sub mod concat unm eq lt le call index'), words('a-1 1-b a%b a..b "x"..b -a a==b a~=a a<b a>b a<=b a>=b a<1 a(5) a.x a[1]'))
try('for', function(...) return run('local a, b, c = ... local all = {} for i = a, b, c do all[#all + 1] = i end return all', ...) end,
  {1, '2', 'x'}, {0, 1, 2, 'x'}, {1, -1, 0.5, 'x'})
try('literal', function(text) return run('return ' .. text) end,
  {'[[\na]]', '[[\r\na\n\rb\r\rc]]', '"a\\\nb"', '"a\nb"', '--[[\n\n]] +', '--[=x\n1', '\r\n\n\r\r+',
    unpack(words([===['\255' '\256' '\0651' '\6x' '\a\b\f\n\r\t\v\\\q' [=[a]]b]=] [=[a]] [=a 'a 1e+2 1E-2 1e 0xA 0xg 1..2 .5 3. 1a ... ~ --[[a]===]))})
try('error', function(...) return run('local function f(...)\nerror(...)\nend\nf(...)', ...) end, {'text', 5, true}, {none, 0, 1, 2})
try('chunk name', function(start, size) return loadstring('+', start .. ('n'):rep(size)) end, {'', '=', '@', 'a\n'}, {1, 43})

local function roundTrip(value)
  local packed = cmsgpack.pack(value)
  return packed:sub(1, 12), #packed, cmsgpack.pack(cmsgpack.unpack(packed)) == packed
end
try('integer', function(bits, sign, offset) return roundTrip(sign * 2 ^ bits + offset) end, {0, 5, 7, 8, 15, 16, 31, 32, 52}, {1, -1}, {-1, 0, 0.5})
try('string', function(size) return roundTrip(('x'):rep(size)) end, {0, 31, 32, 255, 256, 65535, 65536})
try('table', function(first, size)
  local all = {}
  for at = first, first + size - 1 do all[at] = at % 2 == 0 end
  return roundTrip(all)
end, {0, 1, 2}, {0, 1, 15, 16})
try('depth', function(depth) local value = 1 for _ = 1, depth do value = {value} end return cmsgpack.pack(value) end, {16, 17})
try('unpack', cmsgpack.unpack, {'', '\192', '\193', '\205\1', '\162a', '\221\0\0\0\1\5', '\223\0\0\0\1\5\6'})
try('unpack_one', cmsgpack.unpack_one, {'\1\2\3'}, {none, -1, 0, 2, 3, 4})
try('unpack_limit', cmsgpack.unpack_limit, {'\1\2\3'}, {-1, 0, 2, 4}, {none, 1})
try('struct', function(order, option, value)
  local packed = struct.pack(order .. option, value)
  return packed, struct.unpack(order .. option, packed)
end, {'', '>', '> <', '!4x'}, words('b B h H i I i3 I3 l L T f d s c c2'), {-129, 1, 128, 2^31})
try('size', struct.size, words('!bd !2bd !1bd !3b !0b !bc4 !bhbi bd i32 i33 c0 s ? c2147483648'))
try('unpack', struct.unpack, words('b bc0 c0 s ss c4 xb'), {'\2ab\0'}, {none, 0, 1, 2, 4, 5})

try('encode', cjson.encode, {none, bytes(), 1e14 - 1, 1e14, 0.1, inf, type, cjson.null, {}, {[0] = 1}, {[1.5] = 1}, {[true] = 1},
  {[10] = 1}, {[11] = 1}, {1, 2, 3, 4, 5, [12] = 1}, {1, 2, 3, 4, 5, [13] = 1}, {1, {a = false, b = {2}}}})
try('decode', cjson.decode, {'', ' \t\r\n1 ', '1\0', '\0', unpack(words([=[-1.5e2 +1 01 0x1f - inf nan 1x tru true null [] {} [1,[2],3] [1,] [1 [1} {"a":1,"b":{}}
  {"a"} {"a":} {"a":1,} {"a":1] {1:1} "a "\x" "\b\f\n\r\t\/\\\"" "\u007f\u0080\u07ff\u0800\uffff" "\ud7ff\ue000" "\ud800\udc00\udbff\udfff" "\ud800" "\udc00" "\ud800\u0041" "\u12"]=]))})
local function sample()
  return show(pcall(cjson.encode, {{123.456, 100}})), show(pcall(cjson.encode, {-inf, 0 / 0})), show(pcall(cjson.encode, {[3] = 1})),
    show(pcall(cjson.decode, '[[1]]')), show(pcall(cjson.decode, '0x1')), show(pcall(cjson.decode, 'inf'))
end
local function with(name, ...)
  local before = {cjson[name]()}
  local results = show({cjson[name](...)}, sample())
  cjson[name](unpack(before))
  return results
end
try('setting', with, words('encode_max_depth decode_max_depth encode_number_precision'), {none, 0, 1, 2, 14, 15}, {none, 1})
try('setting', with, words('encode_invalid_numbers decode_invalid_numbers encode_keep_buffer'), {none, true, false, 'on', 'off', 'null'})
try('setting', with, {'encode_sparse_array'}, {none, true, false}, {none, 0, 2, 3}, {none, 0, 2, 3})

local function listed(count, form)
  local all = {}
  for at = 1, count do all[at] = form:format(at) end
  return table.concat(all, ',')
end
try('constructor', function(count) return table.concat(run('return {' .. listed(count, '%d') .. '; ...}', 'a', 'b')) end, {49, 50, 51, 101})
try('locals', function(count) return run('local ' .. listed(count, 'v%d')) end, {200, 201})
try('upvalues', function(count) return run(('local @ return function() return @ end'):gsub('@', listed(count, 'v%d'))) end, {60, 61})
try('source', run, {'return function() return ... end', 'return type"a", type{}', 'type\n(1)', 'return;', 'return 1;;', 'do\n\nx(', 'if 1 then\n',
  'return \1', 'local a, b = 1, 2, error("third")', 'local a, b = "a", {} return a .. b', 'local s = {rep = ("").rep} s:rep(1)',
  'return getmetatable(1), getmetatable(setmetatable(setmetatable({}, {}), nil))', 'return type(coroutine.create(function() end))',
  'local f = {} for i, v in ipairs({5, 6}) do f[i] = function() v = v + i return v end end return f[1](), f[1](), f[2]()',
  'local t = {1, 2, 3} t[1.5] = 4 return t[1.5], t[2.5], next(t, 1.5)', 'return unpack({}, 1, 8001)', 'return select("#", unpack({}, 1, 7990))',
  'local t = {} for i = 1, 300 do t["k" .. i], t["k" .. i - 20] = i end return t, t.k280, t.k281',
  'table.sort({1, 2, 3, 4, 5}, function() return true end)'})
