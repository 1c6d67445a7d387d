# Local programs in place of the official images.
services:
  redis:
    image: redis:7
    x-faultline:
      command: redis-server --protected-mode no --appendonly yes --appendfsync always
      ready: Ready to accept
      managed: true
  postgres:
    image: postgres:15
    x-faultline:
      files: {hba.conf: {text: "host all all all trust\n"}}
      setup: initdb -D db -U postgres --no-sync
      command: postgres -D db -h 0.0.0.0 -k /tmp -c hba_file=/data/hba.conf
      ready: ready to accept connections
      managed: true
  mariadb:
    image: mariadb:10.11
    x-faultline:
      setup: mariadb-install-db --no-defaults --basedir={env SERVERS}/usr --datadir=/data/db --innodb-log-file-size=8M
      command: >-
        mariadbd --no-defaults --basedir={env SERVERS}/usr --datadir=/data/db --socket=/tmp/s
        --innodb-log-file-size=8M --skip-grant-tables
      environment: {LD_LIBRARY_PATH: "{env SERVERS}/usr/lib/x86_64-linux-gnu"}
      ready: ready for connections
      managed: true
  app:
    build: .
    restart: always
    x-faultline:
      after: db
      environment: {NODE_PATH: "{env NODE_PATH: }", PYTHONPATH: "{here}:{env PYTHON_PACKAGES: }"}
