services:
  api:  # it keeps its lists in memory
    build: .
    x-faultline: {command: "node {here}/socketio.js api", environment: &path {NODE_PATH: "{env NODE_PATH}"}, managed: true}
  display:
    build: .
    x-faultline: {command: "node {here}/socketio.js display", environment: *path, after: api, ready: connected}
x-faultline:
  until: 20s
  machines:
    customer:
      workload: set
      to: api:8000
      after: display
      think: 500ms
      http:
        add: {post: "/jobs/{value}"}
        read: {get: /jobs, result: "/*"}
    audit:
      client: true
      finally: "{env PYTHON} -IS {here}/audit.py 3"
