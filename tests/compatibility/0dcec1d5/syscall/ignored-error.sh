echo serves
sleep 1
echo kept >state
[ -s state ] || echo "the state is lost"
exec sleep 99
