services:
  db:
    extends: {file: services.yaml, service: mariadb}
  api:
    extends: {file: services.yaml, service: app}
    x-faultline: {command: "{env WALLET} mysql root@tcp(db:3306)/test"}
x-faultline:
  until: 10s
  machines:
    customer:
      workload: counter
      to: api:8000
      think: 300ms
      http:
        add: {post: "/deposit/{value}"}
        read: {get: /balance, result: text}
