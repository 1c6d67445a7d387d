# The same services, with a built-in workload and an audit in place of the tests.
services:
  api: {extends: {file: compose.yaml, service: api}}
  worker: {extends: {file: compose.yaml, service: worker}}
  payments: {extends: {file: compose.yaml, service: payments}}

x-faultline:
  until: 10s
  machines:
    customer:  # places orders, and checks that no acknowledged order is lost
      workload: set
      to: api:8000
      think: 500ms
      http:
        add: {post: "/orders/{value}"}
        read: {get: /orders, result: "/*"}
    audit:
      client: true
      finally: python3 -IS {here}/audit.py
