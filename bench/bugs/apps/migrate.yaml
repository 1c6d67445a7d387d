services:
  db:
    extends: {file: services.yaml, service: postgres}
  api:
    extends: {file: services.yaml, service: app}
    x-faultline: {command: "{env NOTES}"}
x-faultline:
  until: 10s
  machines:
    customer:
      workload: set
      to: api:8000
      think: 300ms
      http:
        add: {post: "/notes/{value}"}
        read: {get: /notes, result: "/*"}
