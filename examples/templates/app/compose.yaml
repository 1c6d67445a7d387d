# Docker Compose ignores the x-faultline keys. In a service, their `command` replaces the image with a local program.
name: NAME

services:
  api:
    build: {dockerfile_inline: FROM python:3.15-slim}
    volumes: ["./api.py:/api.py:ro"]
    command: python3 /api.py
    ports: ["8000:8000"]
    x-faultline:
      command: python3 -IS {here}/api.py  # -IS starts faster; remove it to import installed packages
  worker:
    build: {dockerfile_inline: FROM python:3.15-slim}
    volumes: ["./worker.py:/worker.py:ro"]
    command: python3 /worker.py
    depends_on: [api, payments]
    x-faultline:
      command: python3 -IS {here}/worker.py
  payments:
    image: python:3.15-slim
    volumes: ["./payments.py:/payments.py:ro"]
    command: python3 /payments.py
    ports: ["8001:8000"]
    x-faultline:
      command: python3 -IS {here}/payments.py
      managed: true  # it keeps its data, but has outages
