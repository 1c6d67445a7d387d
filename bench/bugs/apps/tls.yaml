services:
  db:
    image: redis:7
    x-faultline:
      setup: openssl req -x509 -newkey ed25519 -nodes -keyout key.pem -out cert.pem -subj /CN=db
      command: >-
        redis-server --protected-mode no --port 0 --tls-port 6379 --tls-cert-file cert.pem --tls-key-file key.pem
        --tls-auth-clients no
      ready: Ready to accept
      managed: true
  api:
    extends: {file: services.yaml, service: app}
    x-faultline: {command: "node {here}/tls.js"}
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
