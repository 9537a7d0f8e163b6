/** Lines that someone might type into redis-cli, whose replies are the same each time that they run. */

const split = (text: string) => text.split(/\s*[|\n]\s*/).filter((line) => line !== '');

const data = split(String.raw`
  flushall | ping | ping hello | echo "" | echo "a  b " | nope 1 | get | get nothing | set a 1 | get a | incr a
  set big 9223372036854775806 | incr big | incr big | incrbyfloat a 0.25 | type a | strlen a | ttl a | mget a no a
  set q "say \"hi\" \\ there" | get q | set q 'it\'s' | get q | set q "\a\b\t\r\n\x00\x1b\x7f\xff" | get q
  set q "a;b" | get q | getrange q 5 9 | exists a q no | lpush a 1 | del a | keys no*
  rpush l 1 2 3 4 5 6 7 8 9 10 11 | lrange l 0 -1 | lrange no 0 -1 | lpop l 2 | lpos l 7 count 0 | lmpop 1 l left count 2
  blpop l 1 | blpop no 0.01 | brpoplpush no l 0.01 | hset h a 1 | hgetall h | hgetall no | hmget h a no | hrandfield h 1 withvalues
  sadd s 1 | smembers s | smembers no | sismember s 1 | smismember s 1 2 | sunion s no | sscan s 0
  zadd z 1.5 a 2 b inf c | zscore z a | zscore z c | zscore z no | zrange z 0 -1 withscores | zrank z b withscore
  zmscore z a no | zincrby z 1 a | zpopmin z | zmpop 1 z max | bzpopmin z 1
  xadd x 1-1 a 1 b 2 | xadd x 2-1 c 3 | xrange x - + | xread streams x 0 | xread count 1 streams x no 0 0 | xread streams x $
  xgroup create x g 0 | xreadgroup group g me count 1 streams x > | xpending x g | xinfo groups x
  geoadd g 13.36 38.11 p | geopos g p no | geodist g p p | setbit b 7 1 | bitfield b get u8 0 | pfadd p a b | pfcount p
  mset k1 ohmytext k2 mynewtext | lcs k1 k2 | lcs k1 k2 idx | lcs k1 k2 idx withmatchlen minmatchlen 4
  eval "return {1,{2,{}},'x',{{3}}}" 0 | eval "return redis.error_reply('NO way')" 0 | eval "return {ok='fine'}" 0
  eval "return {double=1.5}" 0 | eval "return {map={a={1,2}}}" 0 | eval "return {map={a={1}}}" 0 | eval "return {map={}}" 0
  eval "return {set={a=true}}" 0 | eval "redis.setresp(3) return {true,false}" 0 | config get databases
  eval "return {verbatim_string={format='txt',string='one'}}" 0 | eval "return {map={a={map={b={1,2}}}}}" 0
`);

const connection = split(`
  set bal 100 | multi | decrby bal 50 | discard | get bal | multi | decrby bal 50 | get bal | exec | multi | exec
  exec | discard | multi | multi | incr bal | exec | multi | nope | incr bal | exec | multi | lpop bal | incr bal | exec
  watch bal | incr bal | multi | incr bal | exec | watch bal | unwatch | incr bal | multi | incr bal | exec
  select 1 | get bal | set bal 1 | dbsize | select 0 | get bal | multi | select 1 | incr bal | exec | get bal | select 0
  client getname | client setname ann | client getname | acl setuser bob reset on >pw ~bob:* +@all | auth bob pw | acl whoami
  set bob:1 a | set other a | select 2 | reset | acl whoami | get bal | client getname | acl deluser bob
`);

export const typedLines = [...data, ...connection];
