x-defaults: &defaults
  restart: always

services:
  database:
    <<: *defaults
    image: postgres:${POSTGRES_VERSION:-17}
    command: postgres -c lock_timeout=7s
    environment:
      POSTGRES_USER: reader
      POSTGRES_PASSWORD: secret
    ports:
      - 5432
    volumes:
      - ./src/test/resources/shelf.sql:/docker-entrypoint-initdb.d/shelf.sql:ro
      - data:/var/lib/postgresql/data
  cache:
    image: redis
    ports:
      - 127.0.0.1:16379:6379
  console:
    image: adminer
    profiles: [tools]

volumes:
  data:
