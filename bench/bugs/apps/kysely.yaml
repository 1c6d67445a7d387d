services:
  db:
    extends: {file: services.yaml, service: postgres}
  api:
    extends: {file: services.yaml, service: app}
    x-faultline: {command: "node {here}/kysely.js"}
x-faultline:
  until: 10s
  machines:
    customer:
      workload: set
      to: api:8000
      think: 300ms
      http:
        add: {post: "/orders/{value}"}
        read: {get: /orders, result: "/*"}
