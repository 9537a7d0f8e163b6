-- Each later paragraph runs as a script that begins with this one.
-- `try` fills the holes A, B and C of a statement with each combination of operands, and notes what then happens in
-- which order. Each call and each metamethod is an event, which also changes the local `x` and the upvalue `u`.
-- A statement runs three times: with objects that have every metamethod, with numbers, and with booleans, which fail.
local lines, events, names, meta, kind, change = {}, {}, {}, {}
local function object(name)
  local made = setmetatable({}, meta)
  names[made] = name
  return made
end
local function new(name)
  if kind == 'objects' then return object(name .. #events) end
  return kind == 'numbers' and name:byte() % 7 + #events + 1
end
local function show(...)
  local parts = {}
  for at = 1, select('#', ...) do
    local value = select(at, ...)
    parts[at] = names[value] or type(value) == 'function' and 'function' or tostring(value)
    if type(value) == 'table' and not names[value] then
      local fields = {}
      for key, field in pairs(value) do fields[#fields + 1] = show(key) .. '=' .. show(field) end
      table.sort(fields)
      parts[at] = '{' .. table.concat(fields, ' ') .. '}'
    end
  end
  return table.concat(parts, ',')
end
for name in ('add sub mul div mod pow unm concat eq lt le index newindex call'):gmatch('%a+') do
  meta['__' .. name] = function(...)
    events[#events + 1] = name .. '(' .. show(...) .. ')'
    change()
    return new('r')
  end
end
local start = 'local new, watch, m, u = ... return function(...) local x, p = new"x", new"p" ' ..
  'watch(function() x, u = new"x", new"u" end) '
local function run(statement)
  local program, answers = assert(loadstring(start .. statement .. ' end', '=order')), {}
  for at, each in ipairs({'objects', 'numbers', 'booleans'}) do
    kind, events, names = each, {}, {[KEYS] = 'KEYS'}
    local body = program(new, function(given) change = given end, object('m'), new('u'))
    local results = show(pcall(body, new('v'), new('w')))
    answers[at] = table.concat(events, ' ') .. ' -> ' .. results
  end
  lines[#lines + 1] = {statement, table.concat(answers, '; ')}
end
local function try(operands, statement, ...)
  if not statement then return end
  local before, hole, after = statement:match('^(.-)%f[%w]([ABC])%f[%W](.*)$')
  if not hole then run(statement) end
  for _, operand in ipairs(hole and operands or {}) do
    try(operands, before .. operand:gsub('@', hole:lower()) .. after)
  end
  try(operands, ...)
end
-- The compiler treats these differently. `m().@` is a call with work left after it, and `m[m.@]` fills an instruction.
local few = {'p', 'x', 'u', 'm.@', 'm"@"', 'm().@'}
local prefixes = {'(2)', '(x)', '((u))', 'KEYS', 'missing', '(...)', '(m.@)', 'm[m.@]', '(true and x)', unpack(few)}
local all = {'2', '"3"', 'nil', '...', '-x', '{m.@}', '(x or p)', '(nil or x)', unpack(prefixes)}

try(all, 'return A + B', 'return A > B', 'return A .. B', 'return - A', 'return not A', 'return #A')

local some = {'2', 'KEYS', '(x)', unpack(few)}
for operator in ('- * / % ^ < <= >= == ~= and or'):gmatch('%S+') do try(some, 'return A ' .. operator .. ' B') end

try(few, 'return A .. B .. C', 'return (A .. B) .. C', 'return A .. (B .. C)', 'return A ^ B ^ C', 'return A - B - C')

try(few, 'return A + B * C', 'return A and B or C', 'return A + (B or C)', 'return (A and B) + C', 'return -A ^ B')

try(few, 'if A > B then return 1 end', 'while A >= B do return 1 end', 'x = A + B return x', 'return A + #B')

meta.__le = nil
try(few, 'return A <= B', 'return A >= B')

try(prefixes, 'return A[B]', 'return A.k', 'return A[("k")].l.n', 'return A(B)', 'return A:k(B)', 'A[B] = 1', 'A.k = B', 'return {[A] = B}')

try(few, 'return A[B][C]', 'return A(B, C)', 'local r = A(B, C) return r', 'return A:k(B, C)', 'return A, B, C')

try(few, 'A[B] = C', 'A.k, B.l = C', 'A[B], x = C, 1', 'x, A[B] = 1, C', 'p, A[B] = 1, C', 'm[A] = B, C')

try(few, 'x, u = A, B return x, u', 'p, x = A, B, C return p, x', 'm.k, m.l = A, B', 'A[B], p = 1', 'A.k, B.l, x = 1', 'missing = A')

try(few, 'local a, b = A, B, C return a, b', 'local a = A, B, C return a', 'local a, b, c = A, B return a, b, c')

try(few, 'return {A, B, C}', 'return {A, k = B, C}', 'return {A, [B] = C}', 'return {k = A, B, l = C}')

try(few, 'return {A, B, k = C, ...}', 'return {A, {B}, C}', 'return {A, [1] = B}', 'return {A, k = 1, B}')

try(few, 'return {' .. ('0, '):rep(48) .. 'A, B, k = m.k, 0}')

try(few, 'for i = A, B, C do return i end', 'for i = A, B do return i end', 'for k in A, B, C do return k end')

try(few, 'for k in m, A, 1, B do return k end', 'for i = {}, A, B do end', 'for i = 1, {}, A do end')
