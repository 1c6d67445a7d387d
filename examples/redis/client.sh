#!/bin/sh
# Adds the numbers 1 to 10 to a set of Redis, one each second. In the end the master must have all that it acknowledged.

# Runs a command at the master. The sentinels say which server that is.
master=
ask() {
  if [ -n "$master" ] && timeout 1 redis-cli -e -h "$master" "$@" 2>/dev/null; then return; fi
  master=$(timeout 1 redis-cli -h sentinel0 -p 26379 sentinel get-master-addr-by-name store | head -n 1)
  [ -n "$master" ] && timeout 1 redis-cli -e -h "$master" "$@" 2>/dev/null
}

for number in 1 2 3 4 5 6 7 8 9 10; do
  until ask sadd numbers $number >/dev/null; do sleep 1; done
  echo "$master has acknowledged $number"
  sleep 1
done

sleep 15
master=
until ask smembers numbers >found; do sleep 1; done
echo "$master has $(sort -n found | xargs)"
[ "$(wc -l <found)" = 10 ]
