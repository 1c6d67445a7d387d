# Docker Compose ignores the x-faultline keys. In a service, their `command` replaces the image with a local program.
name: NAME

services:
  api:
    image: python:3.11-slim
    volumes: ["./api.py:/api.py:ro"]
    command: python3 /api.py
    x-faultline:
      command: python3 -IS {here}/api.py  # -IS starts faster; remove it to import installed packages
  worker:
    image: python:3.11-slim
    volumes: ["./worker.py:/worker.py:ro"]
    command: python3 /worker.py
    depends_on: [api, payments]
    x-faultline:
      command: python3 -IS {here}/worker.py
  payments:
    image: python:3.11-slim
    volumes: ["./payments.py:/payments.py:ro"]
    command: python3 /payments.py
    x-faultline:
      command: python3 -IS {here}/payments.py
      trusted: true  # random faults do not stop it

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
