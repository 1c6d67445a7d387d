services:
  db:
    extends: {file: services.yaml, service: redis}
  api:
    extends: {file: services.yaml, service: app}
    x-faultline: {command: "node {here}/bullmq.js api"}
  worker:
    extends: {file: services.yaml, service: app}
    x-faultline: {command: "node {here}/bullmq.js worker"}
x-faultline:
  until: 40s
  machines:
    customer:
      workload: set
      to: api:8000
      think: 1s
      http:
        add: {post: "/jobs/{value}"}
        read: {get: /jobs, result: "/*"}
    audit:
      client: true
      finally: "{env PYTHON} -IS {here}/audit.py 6"
