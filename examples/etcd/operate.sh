#!/bin/sh
# operate.sh ACTION ADDRESS: an operator command for the member at this address (operations.json).
set -eu
export ETCDCTL_ENDPOINTS="http://$2:2379" ETCDCTL_COMMAND_TIMEOUT=2s
members() { etcdctl member list | grep "$1" | cut -d, -f1; }

case $1 in
  compact) etcdctl compact "$(etcdctl get any -w fields | sed -n 's/^"Revision" : //p')" ;;
  defragment) etcdctl defrag ;;
  back-up) etcdctl snapshot save /tmp/backup.db ;;
  move-leader) etcdctl move-leader "$(members ', started, ' | shuf -n 1)" ;;
  add-and-remove-learner) # a learner has no vote, so the cluster stays available if this is interrupted
    [ -n "$(members unstarted)" ] || etcdctl member add learner --learner --peer-urls "http://$2:2390"
    etcdctl member remove "$(members unstarted)"
    ;;
  *) exit 2 ;;
esac
