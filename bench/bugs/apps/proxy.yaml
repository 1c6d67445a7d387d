services:
  db:
    extends: {file: services.yaml, service: postgres}
  api:
    extends: {file: services.yaml, service: app}
    x-faultline: {command: "{env NOTES}"}
  proxy:
    image: nginx
    restart: always
    x-faultline: {command: "nginx -e stderr -c {here}/nginx.conf", after: api}
x-faultline:
  until: 10s
  machines:
    customer:
      workload: set
      to: proxy:8080
      recovers_within: 2s
      think: 300ms
      http:
        add: {post: "/notes/{value}"}
        read: {get: /notes, result: "/*"}
