services:
  api:
    image: example/api
    ports: ["8080:8080"]
    x-faultline:
      command: perl {here}/api.pl
