services:
  db:
    extends: {file: services.yaml, service: postgres}
  api:
    extends: {file: services.yaml, service: app}
    x-faultline: {command: "{env WALLET} postgres postgres://postgres@db/postgres?sslmode=disable"}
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
