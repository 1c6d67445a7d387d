[ -e lock ] && exit 1
: >lock
exec sleep 99
