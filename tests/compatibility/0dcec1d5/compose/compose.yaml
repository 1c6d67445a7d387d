services:
  db:
    image: example/db
    environment: {LOCK: "${LOCK_FILE:-lock}"}
    x-faultline:
      command: [sh, -c, "[ -e $$LOCK ] && exit 1; : >$$LOCK; exec sleep 99"]
  metrics:
    image: example/metrics
    x-faultline: {ignore: true}
x-faultline:
  faults: [{at: 1s, fault: kill, target: db, for: 100ms}]
  until: 2s
